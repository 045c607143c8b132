package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.recovery.simulation.ResponseTimes;
import io.hamstring.recovery.simulation.ResponseTimes.Request;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A slow response slows the work in proportion, and never stops it. */
class SlowBrokersTest extends StateScenario {

  @ParameterizedTest
  @EnumSource(Request.class)
  void takeoverSucceedsDespiteOneSlowKindOfRequest(Request request) {
    start(0);
    process("a");
    stop();
    scenario.kafka.responseTimes.set(request, ResponseTimes.MAX);

    restart();

    assertThat(process("a")).containsExactly("a=2");
    assertThat(worker.endedRecoveries).isEmpty();
  }

  @Test
  void confirmationThatOutlastsSeveralReadsStartsThePartition() {
    start(0);
    process("a");
    stop();
    scenario.kafka.responseTimes.set(Request.ADMIN_OFFSETS, Duration.ofMillis(300));
    scenario.kafka.responseTimes.set(Request.MEMBER_OFFSETS, Duration.ofSeconds(8));

    restart();

    assertThat(firstWait())
        .contains("coordinator has not answered the request to confirm", "of in-0 for 3 s")
        .doesNotContain("former coordinator", "controller");
    assertThat(process("a")).containsExactly("a=2");
  }

  @Test
  void slowLeaderDoesNotInterruptASlowConfirmation() {
    start(0);
    process("a");
    stop();
    scenario.kafka.responseTimes.set(Request.LEADER_OFFSETS, ResponseTimes.MAX);
    scenario.kafka.responseTimes.set(Request.MEMBER_OFFSETS, ResponseTimes.MAX);

    restart();

    assertThat(process("a")).containsExactly("a=2");
  }

  @Test
  void unansweredReadIsReportedWithItsAge() {
    start(0);
    process("a");
    stop();
    scenario.kafka.responseTimes.set(Request.ADMIN_OFFSETS, ResponseTimes.MAX);

    restart();

    assertThat(firstWait())
        .contains("brokers have not answered the request for the offsets of in-0 for 3 s");
    assertThat(process("a")).containsExactly("a=2");
  }

  private String firstWait() {
    scenario.runUntil(() -> !waits().isEmpty());
    return waits().get(0).detail();
  }

  private List<PartitionWait> waits() {
    return worker.processingLoop.report().partitions().stream()
        .flatMap(partition -> Stream.ofNullable(partition.waiting()))
        .toList();
  }
}
