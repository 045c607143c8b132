package io.hamstring.operator.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.operator.fencing.DeadWorker;
import io.hamstring.operator.fencing.FencingCause;
import io.hamstring.operator.fencing.GroupProgress;
import io.hamstring.operator.fencing.GroupProgress.Offsets;
import io.hamstring.operator.fencing.ReachableWorker;
import io.hamstring.operator.fencing.StageFencingConfig;
import io.hamstring.operator.fencing.StageSnapshot;
import io.hamstring.operator.runtime.TaskThread;
import io.hamstring.operator.spec.Pipeline.FencingSettings;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Worker 0 has missed a heartbeat and commits nothing. Checks follow each other without a pause.
 */
class FrozenWorkerMonitorTest implements FrozenWorkerMonitor.Stages {

  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final StageKey STAGE = new PipelineKey("security", "dns").stage("detector");
  private static final Incarnation SUSPECT =
      new Incarnation("security", "dns", "detector", "dns-0", 1);
  private static final DeadWorker FROZEN = new DeadWorker(STAGE, "dns-0", 1, FencingCause.FROZEN);

  private final TaskThread thread = new TaskThread("fencing");
  private final FrozenWorkerMonitor monitor = new FrozenWorkerMonitor(this, thread, Duration.ZERO);
  private final List<DeadWorker> fenced = new CopyOnWriteArrayList<>();
  private final AtomicInteger snapshots = new AtomicInteger();
  private final AtomicInteger kafkaReads = new AtomicInteger();
  private volatile boolean kafkaAnswers = true;
  private FreezableWorker suspect;
  private FreezableWorker other;

  @BeforeEach
  void startWorkers() throws IOException {
    suspect = new FreezableWorker("dns-0");
    other = new FreezableWorker("dns-1");
    suspect.freeze();
  }

  @AfterEach
  void close() {
    thread.close();
    suspect.close();
    other.close();
  }

  @Override
  public Optional<StageSnapshot> snapshotOf(StageKey key) {
    snapshots.incrementAndGet();
    var settings = new FencingSettings(true, Duration.ofSeconds(5), true, Set.of());
    return Optional.of(
        new StageSnapshot(
            new StageFencingConfig(key, "group", "dns-", Duration.ofDays(1), settings, false),
            Map.of("dns-0", suspect.podOf(key), "dns-1", other.podOf(key)),
            Set.of(),
            Set.of(),
            StageObservations.at(0)
                .partition(0, 5, 9)
                .member(SUSPECT.instanceId(), 0)
                .worker(Report.of("dns-0", 1).report())
                .worker(Report.of("dns-1", 1).report())
                .build()));
  }

  @Override
  public CompletionStage<GroupProgress> readProgress(
      StageFencingConfig stage, Set<Partition> partitions) {
    kafkaReads.incrementAndGet();
    return kafkaAnswers
        ? CompletableFuture.completedStage(
            new GroupProgress(
                Map.of(SUSPECT.instanceId(), partitions),
                Map.of(partitions.iterator().next(), new Offsets(5, 9)),
                Map.of()))
        : CompletableFuture.failedStage(new TimeoutException());
  }

  @Override
  public void fence(DeadWorker worker) {
    fenced.add(worker);
  }

  private void missHeartbeat() {
    thread.execute(() -> monitor.onPolled(snapshotOf(STAGE).orElseThrow()));
    monitor.onHeartbeatMissed(new ReachableWorker("uid-dns-0", SUSPECT));
  }

  @Test
  void frozenWorkerIsFencedWithoutAnotherPollAndAgainIfThatFails() {
    missHeartbeat();
    await().atMost(PATIENCE).until(() -> kafkaReads.get() > 10);
    assertThat(fenced).containsExactly(FROZEN);

    thread.execute(() -> monitor.onFencingFailed(FROZEN));

    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(fenced).containsExactly(FROZEN, FROZEN));
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 2 << 20})
  void unreadableOrOversizedReportIsAnAnswer(int bytes) {
    suspect.answerWith(new byte[bytes]);
    suspect.resume();
    kafkaAnswers = false;

    missHeartbeat();

    await().atMost(PATIENCE).until(() -> snapshots.get() >= 3);
    await()
        .atMost(PATIENCE)
        .until(() -> CompletableFuture.supplyAsync(monitor::suspects, thread::execute).get() == 0);
    assertThat(fenced).isEmpty();
  }

  @Test
  void nobodyIsFencedUntilKafkaAnswers() {
    kafkaAnswers = false;
    missHeartbeat();
    await().atMost(PATIENCE).until(() -> kafkaReads.get() > 10);
    assertThat(fenced).isEmpty();

    kafkaAnswers = true;

    await().atMost(PATIENCE).untilAsserted(() -> assertThat(fenced).containsExactly(FROZEN));
  }

  @Test
  void kafkaIsNotAskedUntilAnotherWorkerAnswers() {
    other.freeze();
    missHeartbeat();
    // One for the poll, one for the heartbeat, two for the first check, one for the second.
    await().atMost(PATIENCE).until(() -> snapshots.get() >= 5);
    assertThat(kafkaReads).hasValue(0);

    other.resume();

    await().atMost(PATIENCE).untilAsserted(() -> assertThat(fenced).containsExactly(FROZEN));
  }

  @Test
  void answerOnAnotherConnectionEndsTheChecks() {
    kafkaAnswers = false;
    missHeartbeat();
    await().atMost(PATIENCE).until(() -> kafkaReads.get() > 0);

    suspect.resume();

    await()
        .atMost(PATIENCE)
        .until(() -> CompletableFuture.supplyAsync(monitor::suspects, thread::execute).get() == 0);
    assertThat(fenced).isEmpty();
  }
}
