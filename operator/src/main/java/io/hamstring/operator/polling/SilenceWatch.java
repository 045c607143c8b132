package io.hamstring.operator.polling;

import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * Ends a poll when no broker responds. While the timeouts are long, a poll would otherwise wait for
 * several of them in a row, and report an outage minutes late. Thread-safe.
 */
final class SilenceWatch {

  static final Duration INTERVAL = Duration.ofSeconds(5);

  /**
   * The number of consecutive intervals without a response after which the poll is abandoned. After
   * the first interval, {@link Client#probe} sends a test request. The other two give a slow broker
   * time to connect and respond.
   */
  private static final int SILENT_INTERVALS = 3;

  static final Duration MAX_SILENCE = INTERVAL.multipliedBy(SILENT_INTERVALS);

  /** The watched client. No method blocks. */
  interface Client {

    /** The number of responses so far. */
    long responses();

    /**
     * Sends a test request that any broker can answer. Without it, silence would prove nothing,
     * because the poll may have no request pending at a healthy broker.
     */
    void probe();

    /** Fails all requests of the poll. */
    void abandon();
  }

  private final Client client;
  private final Executor afterInterval;
  private long responses;
  private int silentIntervals;
  private boolean hasEnded;

  /**
   * @param afterInterval runs each task after {@link #INTERVAL}
   */
  SilenceWatch(Client client, Executor afterInterval) {
    this.client = client;
    this.afterInterval = afterInterval;
  }

  synchronized void start() {
    responses = client.responses();
    afterInterval.execute(this::check);
  }

  /** Stops watching, and returns whether the poll was abandoned. */
  synchronized boolean end() {
    hasEnded = true;
    return silentIntervals == SILENT_INTERVALS;
  }

  private synchronized void check() {
    if (hasEnded) {
      return;
    }
    long before = responses;
    responses = client.responses();
    silentIntervals = responses == before ? silentIntervals + 1 : 0;
    if (silentIntervals == SILENT_INTERVALS) {
      client.abandon();
      return;
    }
    if (silentIntervals == 1) {
      client.probe();
    }
    afterInterval.execute(this::check);
  }
}
