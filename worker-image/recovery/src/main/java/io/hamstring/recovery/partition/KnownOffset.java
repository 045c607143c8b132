package io.hamstring.recovery.partition;

/** An offset that this worker has seen committed, with its topic ID or an empty string. */
record KnownOffset(long offset, String topicId) {}
