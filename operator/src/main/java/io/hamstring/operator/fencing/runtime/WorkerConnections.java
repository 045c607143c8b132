package io.hamstring.operator.fencing.runtime;

import io.hamstring.operator.fencing.ReachableWorker;
import io.hamstring.operator.runtime.TaskThread;
import io.hamstring.operator.runtime.WorkQueue;
import io.hamstring.operator.telemetry.PipelineKey;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a connection to each worker, to learn of its death before the kubelet reports it. The
 * connection also carries the {@link Heartbeats}.
 *
 * <p>A worker is dead if its connection closes and its pod then refuses new ones. No answer is not
 * a refusal. While no other worker accepts a connection either, the operator's own network is the
 * likelier cause, and the worker does not count as dead.
 *
 * <p>A reset is no proof. Idle connections are renewed because of firewalls.
 */
final class WorkerConnections implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(WorkerConnections.class);

  /** Much shorter than the timeout of TCP, whose exception is the same as for a refusal. */
  static final int TIMEOUT_MS = 300;

  /** How many refusals in a row lead to the last check. */
  private static final int REFUSALS = 2;

  private static final int MAX_ATTEMPTS = 30;

  /** An attempt without an answer takes long, so it counts as much as several others. */
  private static final int ATTEMPTS_PER_TIMEOUT = 10;

  private static final Duration RETRY_DELAY = Duration.ofMillis(10);
  private static final int MAX_OTHERS = 3;

  /**
   * Older connections are replaced. Some firewalls drop an idle connection after four minutes
   * without closing it, and workers close it after an hour.
   */
  private static final Duration MAX_AGE = Duration.ofMinutes(3);

  private record Connection(
      ReachableWorker worker, InetSocketAddress address, long openedAt, Heartbeats heartbeats) {}

  private final Consumer<ReachableWorker> onDeath;
  private final Heartbeats.Listener heartbeatListener;
  private final Duration maxAge;
  private final Selector selector;
  private final TaskThread thread = new TaskThread("worker-connections");
  private final WorkQueue<Runnable> attempts =
      new WorkQueue<>("worker-connection-attempts", Runnable::run);
  // The workers with a connection, or for which one is being opened.
  private final Map<ReachableWorker, Connection> workers = new ConcurrentHashMap<>();
  private volatile boolean hasForgottenWorkers;

  // Used by the caller of keepOnly: the workers that it has named last.
  private final Map<PipelineKey, Set<ReachableWorker>> kept = new HashMap<>();
  // Used by the thread only.
  private final ByteBuffer ignored = ByteBuffer.allocate(4096);
  private long nextTickAt = System.nanoTime();

  WorkerConnections(Consumer<ReachableWorker> onDeath, Heartbeats.Listener heartbeatListener) {
    this(onDeath, heartbeatListener, MAX_AGE);
  }

  WorkerConnections(
      Consumer<ReachableWorker> onDeath, Heartbeats.Listener heartbeatListener, Duration maxAge) {
    this.onDeath = onDeath;
    this.heartbeatListener = heartbeatListener;
    this.maxAge = maxAge;
    try {
      this.selector = Selector.open();
    } catch (IOException noDescriptor) {
      throw new UncheckedIOException(noDescriptor);
    }
    thread.repeat(this::serveConnections, Duration.ZERO, Duration.ofMillis(1));
  }

  /**
   * Connects to the workers that have just answered, and forgets the other workers of these
   * pipelines: if one of them refuses connections, this may be a new NetworkPolicy.
   *
   * @param reachable the container starts that answered at these addresses. So if a pod refuses
   *     connections later, this start is dead.
   */
  void keepOnly(Set<PipelineKey> pipelines, Map<ReachableWorker, InetSocketAddress> reachable) {
    pipelines.stream()
        .map(kept::remove)
        .filter(Objects::nonNull)
        .flatMap(Set::stream)
        .filter(known -> !reachable.containsKey(known))
        .forEach(this::forget);
    reachable.forEach(this::keep);
  }

  private void forget(ReachableWorker worker) {
    workers.remove(worker);
    hasForgottenWorkers = true;
    selector.wakeup();
  }

  void keep(ReachableWorker worker, InetSocketAddress address) {
    var connection =
        new Connection(
            worker, address, System.nanoTime(), new Heartbeats(worker, heartbeatListener));
    kept.computeIfAbsent(worker.stage().pipeline(), first -> new HashSet<>()).add(worker);
    var known = workers.putIfAbsent(worker, connection);
    if (known == null || connection.openedAt() - known.openedAt() >= maxAge.toNanos()) {
      attempts.add(() -> open(connection));
    }
  }

  /** An older connection counts until the new one is open. The next tick closes it. */
  private void open(Connection connection) {
    try {
      var channel = connect(connection.address());
      channel.configureBlocking(false);
      workers.replace(connection.worker(), connection);
      channel.register(selector, SelectionKey.OP_READ, connection);
      // The worker may have been forgotten meanwhile.
      if (!isCurrent(connection)) {
        hasForgottenWorkers = true;
      }
      selector.wakeup();
      // Workers soon close a connection that never had a request.
      channel.write(ByteBuffer.wrap(Heartbeats.REQUEST));
    } catch (IOException failed) {
      // The operator tries again after the next poll.
      workers.remove(connection.worker(), connection);
    }
  }

  private boolean isCurrent(Connection connection) {
    return connection.equals(workers.get(connection.worker()));
  }

  private void serveConnections() {
    try {
      long untilTick = TimeUnit.NANOSECONDS.toMillis(nextTickAt - System.nanoTime());
      if (untilTick > 0) {
        selector.select(this::onReadable, untilTick);
      } else {
        tick();
      }
      if (hasForgottenWorkers) {
        hasForgottenWorkers = false;
        selector.keys().stream()
            .filter(key -> !isCurrent((Connection) key.attachment()))
            .forEach(key -> close(key.channel()));
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private void tick() throws IOException {
    // Answers that arrived during a pause of the operator are not late.
    selector.selectNow(this::onReadable);
    for (var key : selector.keys()) {
      var connection = (Connection) key.attachment();
      if (!isCurrent(connection)) {
        close(key.channel());
      } else if (key.isValid()) {
        connection.heartbeats().onTick((SocketChannel) key.channel());
      }
    }
    nextTickAt = System.nanoTime() + Heartbeats.TICK.toNanos();
  }

  private void onReadable(SelectionKey key) {
    var channel = (SocketChannel) key.channel();
    var connection = (Connection) key.attachment();
    try {
      // Discards what the worker has sent.
      if (channel.read(ignored.clear()) >= 0) {
        connection.heartbeats().onAnswer();
        return;
      }
    } catch (IOException reset) {
      LOG.debug("a worker's process ended before it read all data", reset);
    }
    close(channel);
    if (workers.remove(connection.worker(), connection)) {
      attempts.add(() -> check(connection.worker(), connection.address(), 1, 0));
    }
  }

  /**
   * A process that ends may still accept, reset or ignore a connection for a moment, because the
   * kernel closes its sockets one after another. If the worker is alive, the next poll leads to a
   * new connection.
   */
  private void check(ReachableWorker worker, InetSocketAddress address, int attempt, int refusals) {
    int refused = 0;
    int cost = 1;
    try {
      refused = isRefused(address) ? refusals + 1 : 0;
      if (refused >= REFUSALS) {
        // The second call proves that the pod refuses connections while the network works.
        if (isAnotherReachable() && isRefused(address)) {
          onDeath.accept(worker);
          return;
        }
        cost = ATTEMPTS_PER_TIMEOUT;
      }
    } catch (SocketTimeoutException noAnswer) {
      cost = ATTEMPTS_PER_TIMEOUT;
    } catch (IOException reset) {
      LOG.debug("a pod's socket is being closed", reset);
    }
    checkLater(worker, address, attempt + cost, refused);
  }

  private void checkLater(
      ReachableWorker worker, InetSocketAddress address, int attempt, int refusals) {
    if (attempt <= MAX_ATTEMPTS) {
      attempts.addAfter(() -> check(worker, address, attempt, refusals), RETRY_DELAY);
    }
  }

  /**
   * Whether the pod refuses a connection.
   *
   * @throws IOException if there is no answer
   */
  static boolean isRefused(InetSocketAddress address) throws IOException {
    try {
      connect(address).close();
      return false;
    } catch (ConnectException refused) {
      return true;
    }
  }

  boolean isAnotherReachable() {
    return workers.values().stream()
        .limit(MAX_OTHERS)
        .map(Connection::address)
        .anyMatch(WorkerConnections::isAccepted);
  }

  private static boolean isAccepted(InetSocketAddress address) {
    try {
      connect(address).close();
      return true;
    } catch (IOException failed) {
      return false;
    }
  }

  private static SocketChannel connect(InetSocketAddress address) throws IOException {
    var channel = SocketChannel.open();
    try {
      channel.socket().connect(address, TIMEOUT_MS);
      return channel;
    } catch (IOException failed) {
      close(channel);
      throw failed;
    }
  }

  int count() {
    return selector.keys().size();
  }

  @Override
  public void close() {
    attempts.close();
    thread.close();
    selector.wakeup();
    thread.awaitEnd(Duration.ofSeconds(5));
    selector.keys().forEach(key -> close(key.channel()));
    close(selector);
  }

  private static void close(Closeable resource) {
    try {
      resource.close();
    } catch (IOException failed) {
      LOG.debug("a connection is closed already", failed);
    }
  }
}
