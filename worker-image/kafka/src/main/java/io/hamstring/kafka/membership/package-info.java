/** Identifies a worker across restarts, and cleans up after departed group members. */
package io.hamstring.kafka.membership;
