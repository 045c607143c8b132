package io.hamstring.bench.measure;

/**
 * The throughput of one run.
 *
 * @param recordsPerSecond committed records per second
 * @param startSeconds time from the start to the first commit
 * @param bytesPerRecord allocated bytes, including the measurement; NaN for other processes
 * @param cpuMicros CPU time per record of the candidate, including the measurement
 * @param collectorMicros pauses of the garbage collector per record; NaN for other processes
 * @param brokerCpuMicros CPU time per record of the broker
 */
public record Throughput(
    String candidate,
    double recordsPerSecond,
    double startSeconds,
    double bytesPerRecord,
    double cpuMicros,
    double collectorMicros,
    double brokerCpuMicros,
    double transactionsPerSecond) {}
