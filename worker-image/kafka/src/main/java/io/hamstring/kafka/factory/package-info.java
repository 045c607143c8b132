/** Assembles the clients of the other packages for the recovery core. */
package io.hamstring.kafka.factory;
