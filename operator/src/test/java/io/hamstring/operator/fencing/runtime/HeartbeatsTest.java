package io.hamstring.operator.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.operator.fencing.ReachableWorker;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HeartbeatsTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final RecordedHeartbeats listener = RecordedHeartbeats.to("a");

  private static ReachableWorker worker(String pod, long restart) {
    return new ReachableWorker(
        "uid-" + pod, new Incarnation("security", "dns", "detector", pod, restart));
  }

  private static void tick(int times, Heartbeats heartbeats, SocketChannel channel) {
    for (int tick = 0; tick < times; tick++) {
      heartbeats.onTick(channel);
    }
  }

  @Test
  void answerThatTakesTwoTicksIsReportedOnce() throws IOException {
    try (var server = new FreezableWorker("a");
        var channel = SocketChannel.open(server.address())) {
      var heartbeats = new Heartbeats(worker("a", 1), listener);
      tick(4, heartbeats, channel);
      heartbeats.onAnswer();
      tick(3, heartbeats, channel);
      assertThat(listener.events()).isEmpty();

      tick(1, heartbeats, channel);
      assertThat(listener.events()).containsExactly("missed a");

      tick(20, heartbeats, channel);
      heartbeats.onAnswer();
      heartbeats.onAnswer();
      assertThat(listener.events()).containsExactly("missed a", "answered a");
    }
  }

  @Test
  @Tag("slow")
  void freezeAndItsEndAreNoticedOnlyInAWorkerThatNeedsHeartbeats() throws IOException {
    try (var watched = new FreezableWorker("a");
        var other = new FreezableWorker("b");
        var connections = new WorkerConnections(dead -> {}, listener)) {
      other.freeze();
      connections.keep(worker("b", 1), other.address());
      connections.keep(worker("a", 1), watched.address());
      await().atMost(PATIENCE).until(() -> watched.answeredHeartbeats() > 0);

      watched.freeze();
      await().atMost(PATIENCE).until(() -> listener.events().contains("missed a"));
      watched.resume();

      await().atMost(PATIENCE).until(() -> listener.events().contains("answered a"));
      assertThat(listener.events()).doesNotContain("missed b");
    }
  }

  /** Prints what heartbeats cost the operator. */
  @Test
  @Tag("nightly")
  void costOfHeartbeats() throws IOException {
    int number = Integer.getInteger("hamstring.connections", 150);
    try (var server = new FreezableWorker("a");
        var connections = new WorkerConnections(dead -> {}, listener)) {
      await()
          .atMost(PATIENCE)
          .until(
              () -> {
                for (int restart = 1; restart <= number; restart++) {
                  connections.keep(worker("a", restart), server.address());
                }
                return connections.count() == number && server.answeredHeartbeats() > 5 * number;
              });
      int before = server.answeredHeartbeats();
      long began = System.nanoTime();
      long cpuBefore = cpuNanosOfConnections();

      await().atMost(PATIENCE).until(() -> server.answeredHeartbeats() > before + 10 * number);

      double share = (double) (cpuNanosOfConnections() - cpuBefore) / (System.nanoTime() - began);
      System.out.printf("heartbeats to %d workers: %.2f %% of a core%n", number, 100 * share);
      assertThat(connections.count()).isEqualTo(number);
    }
  }

  private static long cpuNanosOfConnections() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().contains("worker-connections"))
        .mapToLong(
            thread -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId()))
        .sum();
  }
}
