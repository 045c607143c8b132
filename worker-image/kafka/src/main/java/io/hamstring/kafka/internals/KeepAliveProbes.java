package io.hamstring.kafka.internals;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import jdk.net.ExtendedSocketOptions;
import org.apache.kafka.common.metrics.CompoundStat;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.network.Selector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Configures TCP keep-alive so that the kernel closes a client's idle connections to a lost node
 * within five seconds. Otherwise each such connection costs a request timeout at its next use, long
 * after Kafka has chosen new leaders, and these waits add up along a pipeline. A slow or throttling
 * broker keeps its connections, because its kernel answers the probes.
 *
 * <p>Kafka enables keep-alive, but has no setting for its default delay of two hours. A metrics
 * reporter is the only plug-in common to all clients that can reach their sockets, by reading
 * private fields. If that fails, the client works without early probes. Public only because Kafka
 * creates it.
 */
public final class KeepAliveProbes implements MetricsReporter {

  private static final Logger LOG = LoggerFactory.getLogger(KeepAliveProbes.class);

  private static final int IDLE_SECONDS = 2;
  private static final int INTERVAL_SECONDS = 1;
  private static final int PROBES = 3;

  private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

  /**
   * The Kafka selector that is currently being constructed, or null. It is kept here until its
   * sensors exist.
   */
  private final AtomicReference<Selector> starting = new AtomicReference<>();

  /**
   * Adds a listener for new connections to the client's selector, in two steps. The selector's
   * constructor registers the {@code connection-count} metric, which leads to the selector. The
   * listener is added when a later metric is registered and the selector's sensors exist. That
   * happens before the selector opens its first connection.
   */
  @Override
  public void metricChange(KafkaMetric metric) {
    try {
      var selector = starting.get();
      if (metric.metricName().name().equals("connection-count")) {
        starting.set(selectorOf(metric));
      } else if (selector != null
          && field(selector, "sensors") != null
          && starting.compareAndSet(selector, null)) {
        var connections = (Sensor) field(field(selector, "sensors"), "connectionCreated");
        connections.add(
            new OnConnection((java.nio.channels.Selector) field(selector, "nioSelector")));
      }
    } catch (ReflectiveOperationException | RuntimeException | LinkageError unsupported) {
      warnOnce(unsupported);
    }
  }

  /**
   * Extracts the selector from the lambda of its {@code connection-count} metric. Depending on the
   * client version, the lambda captures the selector or one of its inner objects.
   */
  private static Selector selectorOf(KafkaMetric connectionCount)
      throws ReflectiveOperationException {
    var captured = field(connectionCount.measurable(), "arg$1");
    return captured instanceof Selector selector ? selector : (Selector) field(captured, "this$0");
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    var field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }

  private static void warnOnce(Throwable cause) {
    if (HAS_WARNED.compareAndSet(false, true)) {
      LOG.warn(
          "cannot configure TCP keep-alive timing, which requires kafka-clients 4.1 to 4.4"
              + " and the jdk.net module; processing will stall for longer after a broker node"
              + " failure: {}",
          cause.toString());
    }
  }

  @Override
  public void configure(Map<String, ?> settings) {}

  @Override
  public void init(List<KafkaMetric> metrics) {}

  @Override
  public void metricRemoval(KafkaMetric metric) {}

  @Override
  public void close() {}

  /** Called on the client's network thread for each new connection. It adds no metric. */
  private record OnConnection(java.nio.channels.Selector sockets) implements CompoundStat {

    @Override
    public void record(MetricConfig config, double value, long timeMs) {
      sockets.keys().forEach(key -> probeEarly((SocketChannel) key.channel()));
    }

    private static void probeEarly(SocketChannel socket) {
      try {
        socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, INTERVAL_SECONDS);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, PROBES);
        // Set the idle time only once per socket. Setting it again would send a probe immediately,
        // so the kernel would reach its limit of unanswered probes too early.
        if (socket.getOption(ExtendedSocketOptions.TCP_KEEPIDLE) != IDLE_SECONDS) {
          socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, IDLE_SECONDS);
        }
      } catch (IOException closed) {
        LOG.debug("a closed connection needs no probes", closed);
      } catch (UnsupportedOperationException | LinkageError unsupported) {
        warnOnce(unsupported);
      }
    }

    @Override
    public List<NamedMeasurable> stats() {
      return List.of();
    }
  }
}
