package io.hamstring.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.api.v1alpha1.ReplayStatus;
import io.hamstring.api.v1alpha1.ReplayStatus.ReplayPartitionStatus;
import io.hamstring.support.Json;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplayProgressTest {

  private final ReplayProgress progress =
      new ReplayProgress(Json.line("{\"spec\": {\"replays\": [{}]}}").orElseThrow());

  @ParameterizedTest
  @CsvSource({
    "Pending, false, 0",
    "Stopping, false, 0",
    "Committing, false, 0",
    "Running, false, 0",
    "DryRun, true, 0",
    "Completed, true, 0",
    "Failed, true, 1"
  })
  void eachPhaseIsPrintedOnceAndOnlyAResultEndsTheWait(
      String phase, boolean hasEnded, int failures) {
    assertThat(progress.haveEnded()).isFalse();

    assertThat(progress.update(status(phase, 0, 0)))
        .containsExactly("request r of stage a: " + phase + ": why");
    assertThat(progress.update(status(phase, 0, 0))).isEmpty();
    assertThat(progress.haveEnded()).isEqualTo(hasEnded);
    assertThat(progress.failures()).hasSize(failures);
  }

  @ParameterizedTest
  @CsvSource({
    "Completed, 20, 0, 20",
    "Completed, 20, 30, 30",
    "Completed, 20, 20, 10",
    "DryRun, 20, 0, 10"
  })
  void theAuditBeginsAfterWhatARequestRepeatsOrPasses(
      String phase, long from, long to, long first) {
    var partition = new TopicPartition("in", 0);
    progress.update(status(phase, from, to));

    var start = progress.after(new RunStart(Map.of(), Map.of("a", Map.of(partition, 10L))));

    assertThat(start.position("a", partition)).isEqualTo(first);
  }

  private static List<ReplayStatus> status(String phase, long from, long to) {
    var move = new ReplayPartitionStatus();
    move.topic = "in";
    move.partition = 0;
    move.formerOffset = from;
    move.offset = to;
    var status = new ReplayStatus();
    status.stage = "a";
    status.id = "r";
    status.phase = phase;
    status.message = "why";
    status.partitions = List.of(move);
    return List.of(status);
  }
}
