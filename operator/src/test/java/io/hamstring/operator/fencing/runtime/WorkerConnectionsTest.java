package io.hamstring.operator.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.management.OperatingSystemMXBean;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.operator.fencing.ReachableWorker;
import io.hamstring.operator.telemetry.PipelineKey;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WorkerConnectionsTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final List<ReachableWorker> dead = new CopyOnWriteArrayList<>();
  private final WorkerConnections connections =
      new WorkerConnections(dead::add, RecordedHeartbeats.to());
  private ServerSocket other;

  @BeforeEach
  void connectToAnotherWorker() throws IOException {
    other = listen(0);
    connections.keep(worker("other", 1), address(other));
  }

  @AfterEach
  void close() throws IOException {
    connections.close();
    other.close();
  }

  private static ServerSocket listen(int port) throws IOException {
    var server = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
    server.setSoTimeout((int) PATIENCE.toMillis());
    return server;
  }

  private static Socket accept(ServerSocket server) throws IOException {
    var connection = server.accept();
    connection.setSoTimeout((int) PATIENCE.toMillis());
    return connection;
  }

  private static InetSocketAddress address(ServerSocket server) {
    return (InetSocketAddress) server.getLocalSocketAddress();
  }

  private static ReachableWorker worker(String pod, long restart) {
    return new ReachableWorker(
        "uid-" + pod, new Incarnation("security", "dns", "detector", pod, restart));
  }

  /** A death can be reported twice, if the connection was cut shortly before. */
  private void awaitDead(ReachableWorker worker) {
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(dead).containsOnly(worker));
  }

  @Test
  void workerIsDeadIfItsConnectionClosesAndItsPodRefusesAnother() throws IOException {
    var server = listen(0);
    var address = address(server);
    connections.keep(worker("a", 3), address);
    var connection = server.accept();
    server.close();
    connection.close();
    awaitDead(worker("a", 3));

    // The next restart in the same pod is another worker.
    try (var successor = listen(address.getPort())) {
      connections.keep(worker("a", 4), address);
      successor.accept();
    }
    assertThat(dead).containsExactly(worker("a", 3));
  }

  @Test
  void workerThatAcceptsAnotherConnectionIsAlive() throws IOException {
    var server = listen(0);
    connections.keep(worker("a", 1), address(server));
    server.accept().close();
    // The operator checks whether the worker is alive, and connects again after the next poll.
    server.accept();
    connections.keep(worker("a", 1), address(server));
    var connection = accept(server);
    while (connection.getInputStream().read() < 0) {
      connection = accept(server);
    }
    assertThat(dead).isEmpty();

    server.close();
    connection.close();
    awaitDead(worker("a", 1));
  }

  @Test
  void workerThatDoesNotAnswerAnyMoreIsForgotten() throws IOException {
    var server = listen(0);
    connections.keep(worker("a", 1), address(server));
    var connection = accept(server);

    connections.keepOnly(
        Set.of(new PipelineKey("security", "dns")), Map.of(worker("other", 1), address(other)));

    // The operator closes the connection, so it cannot notice a refusal any more.
    connection.getInputStream().readAllBytes();
    server.close();
    await().atMost(PATIENCE).until(() -> connections.count() == 1);
    assertThat(dead).isEmpty();
  }

  @Test
  void connectionIsClosedIfItsWorkerIsForgottenWhileItOpens() throws IOException {
    try (var server = listen(0)) {
      for (int restart = 1; restart <= 50; restart++) {
        connections.keep(worker("a", restart), address(server));
        connections.keepOnly(
            Set.of(new PipelineKey("security", "dns")), Map.of(worker("other", 1), address(other)));

        try (var connection = accept(server)) {
          connection.getInputStream().readAllBytes();
        }
      }
    }
    await().atMost(PATIENCE).until(() -> connections.count() == 1);
    assertThat(dead).isEmpty();
  }

  @Test
  void oldConnectionIsReplacedAndTheNewOneShowsADeath() throws IOException {
    var server = listen(0);
    var reachable = Map.of(worker("a", 1), address(server), worker("other", 1), address(other));
    try (var shortLived =
        new WorkerConnections(dead::add, RecordedHeartbeats.to(), Duration.ZERO)) {
      shortLived.keepOnly(Set.of(), reachable);
      var old = accept(server);
      assertThat(old.getInputStream().read()).isPositive();

      shortLived.keepOnly(Set.of(), reachable);

      var replacement = accept(server);
      assertThat(replacement.getInputStream().read()).isPositive();
      shortLived.keepOnly(Set.of(), Map.of());
      // Returns when the operator has closed the old connection.
      old.getInputStream().readAllBytes();
      assertThat(dead).isEmpty();
      server.close();
      replacement.close();
      awaitDead(worker("a", 1));
    }
  }

  @Test
  void deathIsNoticedWhileTheConnectionIsBeingReplaced() throws IOException {
    var server = listen(0);
    var address = address(server);
    try (var shortLived =
        new WorkerConnections(dead::add, RecordedHeartbeats.to(), Duration.ZERO)) {
      shortLived.keep(worker("other", 1), address(other));
      shortLived.keep(worker("a", 1), address);
      var old = accept(server);
      assertThat(old.getInputStream().read()).isPositive();
      server.close();

      shortLived.keep(worker("a", 1), address);
      old.close();

      awaitDead(worker("a", 1));
    }
  }

  @Test
  void noAnswerIsNoRefusal() throws IOException {
    var clients = new ArrayList<Socket>();
    var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    try {
      // Linux does not answer while the queue of new connections is full.
      while (isAnswered(address(server), clients)) {
        assertThat(clients).hasSizeLessThan(10);
      }

      assertThatThrownBy(() -> WorkerConnections.isRefused(address(server)))
          .isInstanceOf(SocketTimeoutException.class);
    } finally {
      server.close();
      for (var client : clients) {
        client.close();
      }
    }
    assertThat(WorkerConnections.isRefused(address(server))).isTrue();
  }

  /** The kernel can drop a connection attempt while it closes the sockets of a process. */
  @Test
  void workerIsDeadIfItsPodRefusesConnectionsAfterOneWithoutAnswer() throws Exception {
    var clients = new ArrayList<Socket>();
    var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    try {
      connections.keep(worker("a", 1), address(server));
      var connection = server.accept();
      while (isAnswered(address(server), clients)) {
        assertThat(clients).hasSizeLessThan(10);
      }

      connection.close();
      // While the attempts get no answer, the worker does not count as dead.
      await()
          .pollInterval(Duration.ofMillis(10))
          .during(Duration.ofMillis(WorkerConnections.TIMEOUT_MS * 3 / 2))
          .atMost(PATIENCE)
          .until(dead::isEmpty);
      server.close();

      awaitDead(worker("a", 1));
    } finally {
      server.close();
      for (var client : clients) {
        client.close();
      }
    }
  }

  private static boolean isAnswered(InetSocketAddress address, List<Socket> clients)
      throws IOException {
    var client = new Socket();
    clients.add(client);
    try {
      client.connect(address, 200);
      return true;
    } catch (SocketTimeoutException noAnswer) {
      return false;
    }
  }

  @Test
  void refusalDoesNotCountWhileNoOtherWorkerIsReachable() throws IOException {
    assertThat(connections.isAnotherReachable()).isTrue();

    other.close();

    assertThat(connections.isAnotherReachable()).isFalse();
  }

  /** Prints what idle connections cost. worker-image/bench/README.md has the command. */
  @Test
  @Tag("nightly")
  void costOfIdleConnections() throws IOException {
    int number = Integer.getInteger("hamstring.connections", 500);
    var interval = Duration.ofSeconds(5);
    var measured = Duration.ofMinutes(1);
    try (var server = new ServerSocket(0, number, InetAddress.getLoopbackAddress())) {
      var workers = IntStream.range(0, number).mapToObj(i -> worker("w" + i, 1)).toList();
      long heapBefore = usedHeap();
      workers.forEach(worker -> connections.keep(worker, address(server)));
      await().atMost(PATIENCE).until(() -> connections.count() > number);
      long heap = usedHeap() - heapBefore;
      long cpuBefore = cpuNanos();
      await()
          .pollDelay(Duration.ZERO)
          .pollInterval(interval)
          .during(measured)
          .atMost(measured.plus(PATIENCE))
          .untilAsserted(
              () -> {
                workers.forEach(worker -> connections.keep(worker, address(server)));
                assertThat(connections.count()).isEqualTo(number + 1);
                assertThat(dead).isEmpty();
              });
      System.out.printf(
          "%d connections: %.1f MiB of heap, %.2f %% of a core%n",
          number, heap / 1024.0 / 1024, 100.0 * (cpuNanos() - cpuBefore) / measured.toNanos());
    }
  }

  private static long usedHeap() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  private static long cpuNanos() {
    return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
        .getProcessCpuTime();
  }
}
