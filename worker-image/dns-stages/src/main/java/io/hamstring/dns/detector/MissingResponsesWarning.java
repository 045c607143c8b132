package io.hamstring.dns.detector;

import io.hamstring.dns.detector.DnsQuery.Response;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Logs one warning if a worker sees only DNS queries and no responses, as in the query log of BIND.
 * Such lines are valid, so no status condition of the pipeline reports them. Thread-safe.
 */
final class MissingResponsesWarning {

  /**
   * The number of queries without any response after which the warning is logged. In a log that
   * includes responses, the first response appears much earlier.
   */
  static final int QUERIES = 1_000;

  private final AtomicInteger queries = new AtomicInteger();
  private final Consumer<String> log;
  private volatile boolean isDecided;

  MissingResponsesWarning(Consumer<String> log) {
    this.log = log;
  }

  void add(Response response) {
    if (isDecided) {
      return;
    }
    if (response != Response.UNKNOWN) {
      isDecided = true;
    } else if (queries.incrementAndGet() == QUERIES) {
      isDecided = true;
      log.accept(
          "none of the first "
              + QUERIES
              + " log lines contains a recognized DNS response code, so generated domains"
              + " (DGA) cannot be detected; enable response logging with 'responselog"
              + " yes;' in BIND or log-queries=extra in dnsmasq");
    }
  }
}
