package io.hamstring.recovery.loop;

import static io.hamstring.recovery.context.LoopObserver.RebalanceReason.GROUP_CHANGED;
import static io.hamstring.recovery.context.LoopObserver.RebalanceReason.JOINED;
import static io.hamstring.recovery.context.LoopObserver.RebalanceReason.RECOVERY;
import static io.hamstring.recovery.context.LoopObserver.RebalanceReason.TAKEOVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.recovery.context.LoopObserver;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LoopObserverTest implements LoopObserver {

  private final Scenario scenario = Scenario.of(CopyProcessor.everything());
  private final Set<Latency> timed = EnumSet.noneOf(Latency.class);
  private final Map<PauseReason, Duration> pauses = new EnumMap<>(PauseReason.class);
  private final List<RebalanceReason> reasons = new ArrayList<>();

  @Override
  public void took(Latency latency, long nanos) {
    timed.add(latency);
  }

  @Override
  public void paused(Partition partition, PauseReason reason, long nanos) {
    pauses.merge(reason, Duration.ofNanos(nanos), Duration::plus);
  }

  @Override
  public void rebalanced(RebalanceReason reason) {
    reasons.add(reason);
  }

  private SimulatedWorker start() {
    scenario.kafka.create(Scenario.IN, 2, 1_000_000);
    var worker = scenario.start("observed");
    worker.processingLoop.observe(this);
    return worker;
  }

  @Test
  void aRecordIsTimedAtEachStep() {
    start();
    scenario.write(0, "a");

    scenario.runFor(Duration.ofSeconds(5));

    assertThat(timed).containsExactly(Latency.values());
    assertThat(pauses).isEmpty();
  }

  @Test
  void theTimeOfAPauseIsCountedWhileItLasts() {
    start().batchesHang = true;
    scenario.kafka.maxFetchRecords(5_000);
    scenario.writeNumbers(0, 20_000);
    scenario.runUntil(() -> !pauses.isEmpty());

    scenario.runFor(Duration.ofSeconds(30));

    assertThat(pauses).containsOnlyKeys(PauseReason.QUEUE_FULL);
    assertThat(pauses.get(PauseReason.QUEUE_FULL).toSeconds()).isBetween(29L, 30L);
  }

  @Test
  void eachRebalanceHasItsReason() {
    var worker = start();
    scenario.runUntil(() -> reasons.size() == 1);
    scenario.start("other");
    scenario.runUntil(() -> reasons.size() == 2);
    worker.client.hasReleasedPartitions = true;
    scenario.runUntil(() -> reasons.size() == 3);
    worker.client.hasReleasedPartitions = false;
    scenario.runFor(Duration.ofSeconds(20));
    assertThat(reasons).startsWith(JOINED, GROUP_CHANGED, TAKEOVER).doesNotContain(RECOVERY);

    scenario.kafka.removeStaticMember(worker.incarnation.instanceId());
    scenario.runUntil(() -> reasons.contains(RECOVERY));

    assertThat(reasons).containsOnlyOnce(JOINED, RECOVERY);
  }
}
