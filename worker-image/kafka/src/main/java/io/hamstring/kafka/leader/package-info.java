/** Detects stale partition leaders, and reads log ends from the current ones. */
package io.hamstring.kafka.leader;
