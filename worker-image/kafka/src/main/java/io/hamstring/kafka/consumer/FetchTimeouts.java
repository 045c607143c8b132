package io.hamstring.kafka.consumer;

import io.hamstring.contract.DurationFormat;
import io.hamstring.contract.report.WorkerProblem;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects repeated fetch timeouts from a broker. The client silently reconnects and retries, so
 * this class compares the client's request and response counts for each broker. Not thread-safe.
 *
 * <p>A silence (a period without responses) does not prove a timeout, because quotas, long polls
 * and paused partitions cause silences too. After a real timeout, the client reconnects and its
 * next fetch also gets no response. A timeout is therefore counted only if a second silence follows
 * immediately, with more unanswered requests than in the first.
 */
final class FetchTimeouts {

  private static final Logger LOG = LoggerFactory.getLogger("io.hamstring.worker.recovery");

  /**
   * Matches the node IDs of regular broker connections. Bootstrap and coordinator connections use
   * other IDs.
   */
  private static final Pattern BROKER = Pattern.compile("node-(\\d{1,9})");

  private static final int REPORTED_TIMEOUTS = 2;
  private static final int SAMPLES_PER_TIMEOUT = 10;

  private final Duration requestTimeout;
  private final Map<String, Connection> connections = new TreeMap<>();
  private long sampledAt;
  private WorkerProblem problem;

  FetchTimeouts(Duration requestTimeout, long now) {
    this.requestTimeout = requestTimeout;
    this.sampledAt = now;
  }

  /**
   * Samples the metrics periodically. Cheap enough for every poll, because most calls read no
   * metrics.
   */
  void update(Map<MetricName, ? extends Metric> metrics, long now) {
    if (now - sampledAt < requestTimeout.toNanos() / SAMPLES_PER_TIMEOUT) {
      return;
    }
    sampledAt = now;
    var responses = totals(metrics, "response-total");
    totals(metrics, "request-total")
        .forEach(
            (broker, requests) ->
                connections
                    .computeIfAbsent(broker, _ -> new Connection(now))
                    .sample(requests, responses.getOrDefault(broker, 0L), now));
    var failing =
        connections.keySet().stream()
            .filter(broker -> connections.get(broker).timeouts >= REPORTED_TIMEOUTS)
            .toList();
    if (failing.isEmpty()) {
      problem = null;
      return;
    }
    var detail =
        "fetches from broker %s time out again and again after %s, although it accepts connections"
            .formatted(String.join(", ", failing), DurationFormat.format(requestTimeout));
    if (problem == null) {
      LOG.warn(
          "{}; check the broker, and whether the network is dropping large packets (MTU)", detail);
    }
    var since = problem().map(WorkerProblem::since).orElseGet(Instant::now);
    problem = new WorkerProblem(WorkerProblem.Kind.FETCHES_TIME_OUT, detail, since);
  }

  private static Map<String, Long> totals(Map<MetricName, ? extends Metric> metrics, String total) {
    var byBroker = new TreeMap<String, Long>();
    metrics.forEach(
        (name, metric) -> {
          if (name.name().equals(total) && name.group().equals("consumer-node-metrics")) {
            var broker = BROKER.matcher(name.tags().getOrDefault("node-id", ""));
            if (broker.matches() && metric.metricValue() instanceof Double count) {
              byBroker.put(broker.group(1), count.longValue());
            }
          }
        });
    return byBroker;
  }

  Optional<WorkerProblem> problem() {
    return Optional.ofNullable(problem);
  }

  /** Tracks consecutive timeouts for one broker. */
  private final class Connection {
    private long responses;
    private long answeredAt;

    /**
     * When a sample last found the broker silent, meaning that it had not responded for half the
     * request timeout.
     */
    private long silentAt;

    private boolean isSilent;

    /**
     * The number of unanswered requests when the latest silence began; negative if the series of
     * timeouts has ended.
     */
    private long unanswered = -1;

    private int timeouts;

    Connection(long now) {
      answeredAt = now;
    }

    void sample(long requests, long latestResponses, long now) {
      long timeout = requestTimeout.toNanos();
      if (latestResponses != responses) {
        responses = latestResponses;
        answeredAt = now;
        isSilent = false;
        if (now - silentAt > timeout) {
          // The responses right after a silence may only belong to a reconnect. These have
          // continued for longer than a reconnect takes, so fetches are succeeding again.
          endSeries();
        }
      } else if (now - answeredAt > 2 * timeout) {
        // The client has stopped sending requests, or this broker does not respond at all.
        endSeries();
      } else if (now - answeredAt >= timeout / 2) {
        silentAt = now;
        if (!isSilent) {
          isSilent = true;
          timeouts = unanswered >= 0 && requests - responses > unanswered ? timeouts + 1 : 0;
          unanswered = requests - responses;
        }
      }
    }

    private void endSeries() {
      timeouts = 0;
      unanswered = -1;
    }
  }
}
