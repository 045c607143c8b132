package io.hamstring.bench.detection;

/**
 * A line of a log.
 *
 * @param millis when it reaches the collector, since 1970
 */
@SuppressWarnings("ArrayRecordComponent")
record TimedLine(long millis, byte[] text) {}
