package io.hamstring.bench.measure;

/** The latency of one run; the percentiles are milliseconds. */
public record Latency(
    String candidate,
    double recordsPerSecond,
    double p50,
    double p99,
    double transactionsPerSecond) {}
