/**
 * Restores state stores from their changelogs, verifies them against the committed offsets and
 * enforces their memory limit. Start with {@code StateManager}, and then {@code PartitionRestorer}.
 */
package io.hamstring.recovery.state;
