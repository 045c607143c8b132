/** Creates, queries and closes the admin clients that the other packages share. */
package io.hamstring.kafka.admin;
