package io.hamstring.recovery.partition;

/** An offset that this worker has seen committed, with the ID of its topic or an empty text. */
record KnownOffset(long offset, String topicId) {}
