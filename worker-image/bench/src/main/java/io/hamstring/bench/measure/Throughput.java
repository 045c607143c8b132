package io.hamstring.bench.measure;

/**
 * The throughput of one run.
 *
 * @param recordsPerSecond committed records per second
 * @param startSeconds time from the start to the first commit
 * @param bytesPerRecord the bytes allocated per record, including those of the measuring code; NaN
 *     if the candidate runs in another process
 * @param cpuMicros the candidate's CPU time per record, including that of the measuring code
 * @param collectorMicros pauses of the garbage collector per record; NaN if the candidate runs in
 *     another process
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
