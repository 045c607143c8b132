package io.hamstring.bench.detection;

/**
 * A line of a log.
 *
 * @param millis the time at which the line reaches the collector, in milliseconds since 1970
 */
@SuppressWarnings("ArrayRecordComponent")
record TimedLine(long millis, byte[] text) {}
