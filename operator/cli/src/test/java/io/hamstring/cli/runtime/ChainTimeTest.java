package io.hamstring.cli.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.hamstring.contract.records.SourceRecordIds;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.operator.spec.SortedChains;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests when a run ends, for a chain in which a further source joins between two sorts. */
class ChainTimeTest {

  private static final String MORE_STAGES =
      """
      - name: with-refunds
        type: repartition
        inputs: {topics: [order-events, refunds]}
        outputs: {topics: [merged]}
        onPoison: {then: skip}
      - name: sorted-again
        type: sort
        inputs: {topics: [merged]}
        outputs: {topics: [all-events]}
        config: {lateness: 2m, late: forward}
      - name: reader
        type: custom
        processor: {className: org.example.Reader}
        inputs: {topics: [all-events]}
        outputs: {topics: [results]}
      - name: sorted-source
        type: sort
        inputs: {topics: [clicks]}
        outputs: {topics: [sorted-clicks]}
        config: {lateness: 1s, late: forward}
      - name: unrelated
        type: custom
        processor: {className: org.example.Reader}
        inputs: {topics: [orders]}
        outputs: {topics: [copies]}
      """;

  private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");

  private SortedChains chains;
  private String byOrder;
  private FinalTime time;

  @BeforeEach
  void resolvePipeline(@TempDir Path folder) throws IOException {
    chains =
        SortedChains.of(PipelineFile.read(SortedPipeline.write(folder, MORE_STAGES)).resolve());
    byOrder = chains.stages().getFirst().outputTopics().getFirst();
    time = new FinalTime(chains, Duration.ofHours(1));
  }

  @Test
  void theFinalTimeFollowsTheNewestSourceRecordAndNeverFalls() {
    assertThat(time.topics()).containsExactlyInAnyOrder(byOrder, "merged", "clicks");

    add(byOrder, "payments", NOON);
    assertThat(time.raise(false)).isTrue();
    add(byOrder, "orders", NOON.minusSeconds(5));
    assertThat(time.raise(false)).isFalse();
    assertThat(time.value()).isEqualTo(NOON.plusSeconds(3_600));

    add("merged", "refunds", NOON.plusSeconds(1));
    time.raise(false);
    assertThat(time.value()).isEqualTo(NOON.plusSeconds(3_601));
    add("clicks", null, NOON.plusSeconds(2));
    time.raise(false);
    assertThat(time.value()).isEqualTo(NOON.plusSeconds(3_602));
  }

  @Test
  void anOutputOfAnEarlierSortCannotRaiseTheFinalTime() {
    add(byOrder, "orders", NOON);
    add("merged", "order-events", NOON.plusSeconds(3_000));

    assertThat(time.newest()).contains(NOON);
  }

  @Test
  void aPendingKillWithholdsTheLastQuarterOfTheTimeSpan() {
    add(byOrder, "orders", NOON.minusSeconds(400));
    add(byOrder, "orders", NOON);

    time.raise(true);

    assertThat(time.value()).isEqualTo(NOON.minusSeconds(100));
  }

  @Test
  void timePassesAlthoughTheFirstStageHasNoOutput() {
    assertThat(time.raise(false)).isTrue();
    assertThat(time.value()).isEqualTo(Instant.EPOCH.plusSeconds(3_600));
  }

  @Test
  void workersGetAFinalTimeBeforeAnyRecordIsKnown() {
    var rollout = JsonNodeFactory.instance.objectNode();
    rollout.putObject("data").put(TimeChain.ENTRY, "source orders");
    var other = JsonNodeFactory.instance.objectNode();

    time.addTo(rollout);
    time.addTo(other);

    assertThat(rollout.at("/data/" + TimeChain.FINAL_TIME_ENTRY).asText()).isEqualTo("0");
    assertThat(other.isEmpty()).isTrue();
  }

  @Test
  void timeHasPassedWhenEachPartitionIsBehindOnlyByTheLatenessBeforeIt() {
    var delays = new ChainDelays(chains);
    var seconds =
        Map.of(
            "by-order", 0,
            "sorted", 30,
            "with-refunds", 30,
            "sorted-again", 150,
            "reader", 150,
            "sorted-source", 1);
    var times = new HashMap<String, Map<TopicPartition, Long>>();
    for (var stage : chains.members()) {
      long reached = NOON.minusSeconds(seconds.get(stage.name())).toEpochMilli();
      var ofStage = times.computeIfAbsent(stage.name(), _ -> new HashMap<>());
      stage.inputTopics().forEach(topic -> ofStage.put(new TopicPartition(topic, 0), reached));
    }
    var partitions = times.values().stream().flatMap(one -> one.keySet().stream()).toList();

    assertThat(delays.longest()).hasSeconds(150);
    assertThat(delays.stagesBehind(NOON, partitions, times)).isEmpty();
    assertThat(delays.stagesBehind(NOON.plusMillis(1), partitions, times)).hasSize(seconds.size());
    assertThat(delays.stagesBehind(NOON, List.of(new TopicPartition("all-events", 1)), times))
        .containsExactly(
            "the time of stage reader has not reached 2026-03-01T11:57:30Z in all-events-1");
  }

  @Test
  void onTheUsersKafkaTheRunWaitsAtMostAMinuteAfterTheInput() {
    var clock = new ChainClock.Wall(new ChainDelays(chains));
    var before = Instant.now();

    var goal = clock.goal(true);

    assertThat(goal).isBetween(before.plusSeconds(60), Instant.now().plusSeconds(60));
    assertThat(clock.goal(true)).isEqualTo(goal);
  }

  private void add(String topic, String source, Instant timestamp) {
    var headers = new RecordHeaders();
    if (source != null) {
      headers.add(SourceRecordIds.HEADER, (source + "-0-0/0").getBytes(UTF_8));
    }
    time.add(
        new ConsumerRecord<>(
            topic,
            0,
            0,
            timestamp.toEpochMilli(),
            TimestampType.CREATE_TIME,
            0,
            0,
            null,
            null,
            headers,
            Optional.empty()));
  }
}
