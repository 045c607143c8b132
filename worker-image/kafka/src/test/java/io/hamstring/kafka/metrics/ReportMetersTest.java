package io.hamstring.kafka.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.ReportExtensions;
import io.hamstring.contract.report.TimeReport;
import io.hamstring.contract.report.TimeReport.PartitionTime;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.Counters;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.report.WorkerReport.WorkerState;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReportMetersTest {

  private final MeterRegistry registry = new SimpleMeterRegistry();

  @Test
  void theMetersOfPartitionsFollowTheAssignment() {
    var meters = new ReportMeters(registry, report("orders", 0));

    meters.update(report("orders", 5, 0, 1));
    assertThat(committed("orders")).containsExactly("0=5.0", "1=5.0");

    meters.update(report("orders", 8, 1));
    assertThat(committed("orders")).containsExactly("1=8.0");
  }

  @Test
  void aSuccessorReplacesTheMetersOfItsGroupOnly() {
    new ReportMeters(registry, report("orders", 0)).update(report("orders", 5, 0, 1));
    new ReportMeters(registry, report("other", 0)).update(report("other", 9, 0));

    new ReportMeters(registry, report("orders", 0)).update(report("orders", 2, 0));
    System.gc();

    assertThat(committed("orders")).containsExactly("0=2.0");
    assertThat(recordsIn("orders")).isEqualTo(2);
    assertThat(committed("other")).containsExactly("0=9.0");
    assertThat(recordsIn("other")).isEqualTo(9);
  }

  @Test
  void onlyPartitionsInASortedChainHaveEventTimeMeters() {
    var report = report("orders", 5, 0, 1, 2);
    var time = report.at().minusSeconds(32);
    var partitions =
        List.of(
            new PartitionTime("in", 0, time, time, time, false, null, 7, null),
            new PartitionTime(
                "in", 1, null, null, null, false, null, 0, new TimeReport.Timers(5, 2, 0, null)));
    var meters = new ReportMeters(registry, report);

    meters.update(
        report.with(ReportExtensions.NONE.withTime(new TimeReport(partitions, null, null, 3))));
    assertThat(perPartition("event.time.delay.seconds", "orders"))
        .containsExactly("0=32.0", "1=NaN");
    assertThat(perPartition("paced", "orders")).containsExactly("0=1.0", "1=0.0");
    assertThat(perPartition("buffered.records", "orders")).containsExactly("0=7.0", "1=0.0");
    assertThat(perPartition("pending.timers", "orders")).containsExactly("0=0.0", "1=5.0");
    assertThat(perPartition("overdue.timers", "orders")).containsExactly("0=0.0", "1=2.0");
    assertThat(registry.get("hamstring.worker.late.records").functionCounter().count())
        .isEqualTo(3);

    meters.update(report);
    assertThat(registry.find("hamstring.worker.partition.paced").gauges()).isEmpty();
  }

  private double recordsIn(String group) {
    return registry
        .get("hamstring.worker.records.in")
        .tag("stage", group)
        .functionCounter()
        .count();
  }

  private List<String> committed(String group) {
    return perPartition("committed", group);
  }

  private List<String> perPartition(String name, String group) {
    return registry.get("hamstring.worker.partition." + name).tag("stage", group).gauges().stream()
        .map(gauge -> gauge.getId().getTag("partition") + "=" + gauge.value())
        .sorted()
        .toList();
  }

  private static WorkerReport report(String group, long records, int... numbers) {
    var now = Instant.EPOCH;
    var partitions =
        IntStream.of(numbers)
            .mapToObj(
                n ->
                    new PartitionReport("in", n, 1, now, records, records, 0, 0, false, null, null))
            .toList();
    var counters = new Counters(records, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, Map.of());
    return new WorkerReport(
        1,
        "library",
        "library",
        group,
        "pod",
        0,
        "id",
        "id",
        now,
        now,
        WorkerState.RUNNING,
        true,
        true,
        null,
        1,
        null,
        1,
        partitions,
        null,
        null,
        counters,
        null,
        List.of(),
        null,
        null,
        null,
        null,
        null,
        null);
  }
}
