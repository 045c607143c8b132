package io.hamstring.recovery.loop;

import static io.hamstring.recovery.loop.ChainSimulation.START;
import static io.hamstring.recovery.loop.ChainTraffic.ORDERS;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.contract.records.TimeHeader;
import io.hamstring.contract.report.TimeReport.Awaited;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** How a worker joins and leaves a sorted chain, and what it publishes there. */
class EventTimeTest {

  private static final Partition SOURCE = new Partition(ORDERS, 0);
  private static final Duration SECONDS_5 = Duration.ofSeconds(5);
  private static final long HOUR = Duration.ofHours(1).toMillis();

  private final ChainSimulation chain = new ChainSimulation(1, 1 << 20);

  private void feed(long from, int records) {
    chain.feed(new ChainTraffic(from).steady(SOURCE, from, Duration.ofSeconds(records), records));
  }

  private List<InputRecord> outputs(ChainStage stage) {
    return chain.kafka.partitions(List.of(stage.output())).stream()
        .flatMap(partition -> chain.kafka.committedRecords(partition).stream())
        .toList();
  }

  private String metadata() {
    return chain.kafka.offset(SOURCE).orElseThrow().metadata();
  }

  @Test
  void aStageTakesPartOnlyWhileTheOperatorSaysSo() {
    var first = chain.repartition("/shop");
    first.start(1);
    var worker = first.workers.getFirst();
    feed(START - HOUR, 3);
    chain.runFor(SECONDS_5);

    assertThat(worker.client.timeRequests).isZero();
    assertThat(metadata()).doesNotContain("time=");
    assertThat(outputs(first)).hasSize(3).allMatch(one -> one.header(TimeHeader.NAME) == null);
    assertThat(worker.processingLoop.report().extensions().time()).isNull();

    chain.sort();
    chain.runFor(SECONDS_5);
    feed(chain.now(), 2);
    chain.runFor(SECONDS_5);

    assertThat(chain.timeOf(first)).isGreaterThan(chain.now() - 1_000);
    assertThat(outputs(first).stream().filter(one -> one.header(TimeHeader.NAME) != null))
        .hasSize(2);

    first.chain = null;
    chain.runFor(SECONDS_5);

    assertThat(chain.timeOf(first))
        .as("with an unreadable entry")
        .isGreaterThan(chain.now() - 1_000);

    first.chain = TimeChain.NONE;
    chain.runFor(SECONDS_5);
    int requests = worker.client.timeRequests;
    chain.runFor(Duration.ofSeconds(40));

    assertThat(worker.client.timeRequests).isEqualTo(requests);
    assertThat(metadata()).doesNotContain("time=");
  }

  @Test
  void anIdleChainAdvancesWithoutReportingCommitsOfWork() {
    chain.repartition("/shop");
    var sort = chain.sort();
    var reader = chain.repartition("/id");
    chain.stages.forEach(stage -> stage.start(1));
    chain.runFor(SECONDS_5);
    var commits = reader.reports().map(report -> report.counters().commits()).toList();

    chain.runFor(Duration.ofSeconds(20));

    assertThat(chain.now() - chain.timeOf(reader) - ChainSimulation.LATENESS.toMillis())
        .isBetween(0L, 3_000L);
    assertThat(reader.reports().map(report -> report.counters().commits())).isEqualTo(commits);
    assertThat(chain.stages.getFirst().partitionTimes())
        .allMatch(one -> one.waitsFor() == Awaited.CLOCK);
    assertThat(sort.partitionTimes()).allMatch(one -> one.waitsFor() == Awaited.UPSTREAM);
  }

  /** A header that is valid for the source topic, and says that all of today has passed. */
  private void forgeSourceHeaders() {
    var value = new TimeHeader(ORDERS).value(START + 24 * HOUR, "forged".getBytes(US_ASCII));
    chain.sourceHeaders = List.of(new RecordHeader(TimeHeader.NAME, value));
  }

  @Test
  void theHeaderOfASourceRecordIsReplaced() {
    var first = chain.repartition("/shop");
    var sort = chain.sort();
    forgeSourceHeaders();
    feed(START - HOUR, 50);
    chain.stages.forEach(stage -> stage.start(1));

    chain.runToEnd();

    chain.assertSortedByShop(sort);
    assertThat(chain.timeOf(first)).isLessThanOrEqualTo(chain.now());
    for (var record : outputs(sort)) {
      assertThat(record.headers()).filteredOn(RecordHeader::name, TimeHeader.NAME).hasSize(1);
      var value = record.header(TimeHeader.NAME);
      assertThat(new TimeHeader(sort.output()).isValid(value)).isTrue();
      assertThat(TimeHeader.time(value)).isEqualTo(record.timestamp());
      assertThat(TimeHeader.originIn(value)).asString(US_ASCII).matches("orders a0 [ab]\\d+ a0");
    }
  }

  @Test
  void aSortOnASourceIgnoresItsHeaders() {
    var sort = chain.sortOfOrders();
    forgeSourceHeaders();
    feed(START, 10);
    sort.start(1);

    chain.runToEnd();

    assertThat(outputs(sort)).hasSize(10).extracting(InputRecord::timestamp).isSorted();
  }

  @Test
  void aSortOnASourceAdvancesWithinABacklog() {
    var sort = chain.sortOfOrders();
    int records = (int) (20 * chain.stateMemory() / 150);
    feed(START - 24 * HOUR, records);
    sort.start(1);

    chain.runToEnd();

    assertThat(outputs(sort)).hasSize(records).extracting(InputRecord::timestamp).isSorted();
  }

  @Test
  void aFinalTimeReplacesTheWallClock() {
    var first = chain.repartition("/shop");
    var sort = chain.sort();
    chain.stages.forEach(stage -> stage.chain = stage.chain.withFinalTime(0));
    chain.stages.forEach(stage -> stage.start(1));
    chain.runFor(SECONDS_5);
    assertThat(chain.timeOf(first)).isZero();

    var value = "{\"shop\":\"s\",\"at\":%d}".formatted(START + 48 * HOUR);
    chain.kafka.write(SOURCE, 0, null, value.getBytes(US_ASCII), List.of());
    chain.stages.forEach(stage -> stage.chain = stage.chain.withFinalTime(START + 49 * HOUR));
    chain.runFor(SECONDS_5);

    assertThat(chain.timeOf(first)).isEqualTo(START + 49 * HOUR);
    assertThat(outputs(sort)).extracting(InputRecord::timestamp).containsExactly(START + 48 * HOUR);
  }

  @Test
  void aRewoundSortSortsItsInputAgain() {
    var first = chain.repartition("/shop");
    var sort = chain.sort();
    feed(START - HOUR, 3_000);
    chain.stages.forEach(stage -> stage.start(1));
    chain.runToEnd();
    var worker = sort.workers.getFirst();
    worker.processingLoop.stop();
    chain.runUntil(worker.processingLoop::isStopped);

    for (var partition : chain.kafka.partitions(List.of(first.output()))) {
      var metadata = chain.kafka.offset(partition).orElseThrow().metadata();
      var rewound = ReplayMetadata.rewound(metadata, "again", 0, Instant.EPOCH);
      chain.kafka.setOffset(partition, new CommittedOffset(Position.at(0), rewound));
    }
    sort.start(1);
    chain.runToEnd();

    for (var partition : chain.kafka.partitions(List.of(sort.output()))) {
      var values = chain.kafka.committedRecords(partition).stream().map(InputRecord::text).toList();
      int half = values.size() / 2;
      assertThat(values.subList(half, values.size())).isEqualTo(values.subList(0, half));
    }
    assertThat(outputs(sort).size()).isEqualTo(6_000);
  }

  @Test
  void aRemovedSortReportsWhenItHasWrittenItsBuffer() {
    var first = chain.repartition("/shop");
    var sort = chain.sort();
    chain.feed(
        new ChainTraffic(1)
            .steady(SOURCE, START, Duration.ofSeconds(1), 20)
            .withStrays(1, Duration.ofMinutes(30)));
    chain.stages.forEach(stage -> stage.start(1));
    chain.runFor(Duration.ofSeconds(10));
    assertThat(sort.partitionTimes().mapToLong(one -> one.bufferedRecords()).sum()).isEqualTo(20);

    var part = sort.chain;
    sort.chain =
        new TimeChain(
            part.sources(), part.upstream(), part.timedOutputs(), 0, true, OptionalLong.empty());
    chain.runUntil(() -> sort.partitionTimes().allMatch(one -> one.waitsFor() == Awaited.DRAINED));

    assertThat(outputs(sort)).hasSameSizeAs(outputs(first)).hasSize(20);
  }
}
