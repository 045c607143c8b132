package io.hamstring.cli.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.contract.records.TimeHeader;
import io.hamstring.support.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the sorted pipeline of the manual. */
class SortedRunTest {

  private static final int ORDERS = 3_000;
  private static final int SECONDS_BETWEEN_ORDERS = 10;

  @Test
  @Tag("slow")
  void aBacklogFromThePastIntoTheFutureIsSortedThroughAKill(@TempDir Path folder)
      throws IOException {
    var pipeline = SortedPipeline.write(folder, "");
    var random = new Random(1);
    var start = Instant.now().minusSeconds(ORDERS * SECONDS_BETWEEN_ORDERS / 2);
    var orders = new ArrayList<String>();
    var payments = new ArrayList<String>();
    for (int order = 0; order < ORDERS; order++) {
      var at = start.plusSeconds((long) order * SECONDS_BETWEEN_ORDERS + random.nextInt(30));
      orders.add(event(order, at));
      payments.add(event(order, at.plusSeconds(600)));
    }
    orders.add("{\"orderId\": \"without a time\"}");

    var run =
        FinishedRun.of(
            pipeline,
            orders(folder, orders),
            "--input=payments=" + Files.write(folder.resolve("payments"), payments),
            "--kill=sorted@2");

    assertThat(run.code()).as(run.text()).isZero();
    assertThat(run.text())
        .containsSubsequence("before the workers start", "killed shop-sorted", "more than an hour")
        .endsWith("no record is lost or duplicated; 1 went to a dead-letter topic\n");
    var outputs =
        Files.readAllLines(folder.resolve("output/order-events.jsonl")).stream()
            .map(line -> Json.line(line).orElseThrow())
            .toList();
    assertThat(outputs).hasSize(2 * ORDERS);
    assertThat(outputs.stream().collect(Collectors.groupingBy(one -> one.path("partition"))))
        .hasSizeGreaterThan(1)
        .allSatisfy((_, records) -> assertThat(timestamps(records)).isSorted());
  }

  @Test
  @Tag("nightly")
  void onTheUsersKafkaTimeStaysAtTheWallClock(@TempDir Path folder) throws IOException {
    var pipeline =
        Files.writeString(
            folder.resolve("pipeline.yaml"), SortedPipeline.text().replace("30s", "2s"));
    var old = Instant.now().minusSeconds(3_600);
    var history = List.of(event(1, old), event(2, Instant.now().plusSeconds(1_800)));
    var more = List.of(event(3, old), event(4, Instant.now().plusSeconds(1_800)));
    try (var broker = BrokerProcess.start(BrokerOptions.forTests(folder.resolve("broker")))) {
      var kafka = "--kafka=" + broker.bootstrapServers();

      var first = FinishedRun.of(pipeline, kafka, orders(folder, history));

      assertThat(first.text()).endsWith("or duplicated; 1 still held by a sort\n");
      assertThat(first.code()).isZero();
      assertThat(FinishedRun.values(pipeline, "order-events")).containsExactly(event(1, old));

      var second = FinishedRun.of(pipeline, kafka, orders(folder, more));

      assertThat(second.text()).endsWith("or duplicated; 1 arrived late; 1 still held by a sort\n");
      assertThat(second.code()).isZero();
      assertThat(FinishedRun.values(pipeline, "order-events")).containsExactly(event(3, old));
    }
  }

  @Test
  @Tag("nightly")
  void aPacedFileWithAnOldRecordReachesTheSortsReader(@TempDir Path folder) throws IOException {
    var reader =
        """
        - name: copy
          type: custom
          processor: {className: org.example.SlowCopy}
          inputs: {topics: [order-events]}
          outputs: {topics: [copies]}
          template: {env: [{name: MILLIS, value: "0"}]}
        """;
    var pipeline = SortedPipeline.write(folder, reader);
    var start = Instant.parse("2020-01-01T00:00:00Z");
    // The file spans ten advances, and is several times its partition's allowance.
    var orders = new ArrayList<String>();
    for (int order = 0; order < 14_400; order++) {
      orders.add(event(order, start.plusSeconds(60L * order)) + " ".repeat(1_000));
    }
    orders.add(event(0, start));

    var run = FinishedRun.of(pipeline, orders(folder, orders));

    assertThat(run.code()).as(run.text()).isZero();
    assertThat(FinishedRun.values(pipeline, "copies")).hasSameSizeAs(orders);
    // Whether time has passed the old record before it arrives depends on the speed of the stages.
    boolean isLate =
        Files.readString(folder.resolve("output/order-events.jsonl"))
            .contains(TimeHeader.LATE_NAME);
    assertThat(run.text()).endsWith(isLate ? "; 1 arrived late\n" : "or duplicated\n");
  }

  private static String orders(Path folder, List<String> lines) throws IOException {
    return "--input=orders=" + Files.write(folder.resolve("orders"), lines);
  }

  private static String event(int order, Instant at) {
    return "{\"orderId\": \"o-%d\", \"at\": \"%s\"}".formatted(order, at);
  }

  private static List<Long> timestamps(List<JsonNode> records) {
    return records.stream().map(record -> record.required("timestamp").asLong()).toList();
  }
}
