package io.hamstring.operator.fencing.runtime;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.hamstring.operator.fencing.ReachableWorker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically sends a small request on the connection to one worker, and reports when the response
 * is late. Time is counted in ticks, so a pause of the operator never makes a response late. Used
 * only by the {@link WorkerConnections} thread.
 */
final class Heartbeats {

  static final Duration TICK = Duration.ofMillis(500);

  /** The heartbeat request, which workers of all releases answer from memory. */
  static final byte[] REQUEST = "GET /livez HTTP/1.1\r\nHost: worker\r\n\r\n".getBytes(US_ASCII);

  private static final Logger LOG = LoggerFactory.getLogger(Heartbeats.class);

  private static final int TICKS_BETWEEN_REQUESTS = 3;
  private static final int TICKS_FOR_ANSWER = 2;

  /**
   * Decides which workers get heartbeats, and is notified of missed ones. Its methods must return
   * quickly.
   */
  interface Listener {

    boolean needsHeartbeats(ReachableWorker worker);

    void onHeartbeatMissed(ReachableWorker worker);

    /** The answer to a missed heartbeat has arrived. */
    void onLateAnswer(ReachableWorker worker);
  }

  private final ReachableWorker worker;
  private final Listener listener;
  private int ticksSinceRequest;
  private boolean isAnswered = true;

  Heartbeats(ReachableWorker worker, Listener listener) {
    this.worker = worker;
    this.listener = listener;
  }

  /**
   * Records that the worker has answered. Any bytes count, because only a running process sends
   * them.
   */
  void onAnswer() {
    if (!isAnswered && ticksSinceRequest >= TICKS_FOR_ANSWER) {
      listener.onLateAnswer(worker);
    }
    isAnswered = true;
  }

  void onTick(SocketChannel channel) {
    ticksSinceRequest++;
    if (!isAnswered && ticksSinceRequest == TICKS_FOR_ANSWER) {
      listener.onHeartbeatMissed(worker);
    } else if (isAnswered && ticksSinceRequest >= TICKS_BETWEEN_REQUESTS) {
      ticksSinceRequest = 0;
      if (listener.needsHeartbeats(worker)) {
        isAnswered = false;
        send(channel);
      }
    }
  }

  private static void send(SocketChannel channel) {
    try {
      channel.write(ByteBuffer.wrap(REQUEST));
    } catch (IOException closed) {
      LOG.debug("a worker's connection is closed; the next read reports that", closed);
    }
  }
}
