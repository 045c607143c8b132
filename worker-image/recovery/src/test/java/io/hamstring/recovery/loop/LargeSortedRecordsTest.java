package io.hamstring.recovery.loop;

import static io.hamstring.recovery.loop.ChainSimulation.START;
import static io.hamstring.recovery.loop.ChainTraffic.ORDERS;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.StageType;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.records.TimeHeader;
import io.hamstring.contract.settings.SortSettings;
import io.hamstring.recovery.failure.OutputLimit;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.time.SortProcessor;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The headers for event time never make a record too large for the producer. */
class LargeSortedRecordsTest {

  private static final int LIMIT = 1 << 20;
  private static final Duration A_WHILE = Duration.ofSeconds(10);

  private final ChainSimulation chain = new ChainSimulation(1, 256 << 20);

  private ChainStage forwardingSort(String input) {
    var settings = chain.nextStage().type(StageType.SORT).inputs(List.of(input));
    var stage = settings.buildStage();
    chain.kafka.create(
        ChangelogTopics.name(stage.group(), input), ChainSimulation.PARTITIONS, Integer.MAX_VALUE);
    return chain.add(
        settings,
        () ->
            new SortProcessor(
                new SortSettings(ChainSimulation.LATENESS, SortSettings.Late.FORWARD),
                stage.outputTopics(_ -> true),
                Clock.fixed(Instant.ofEpochMilli(START), ZoneOffset.UTC)));
  }

  /** Writes a late record whose value is this many bytes below the producer's limit. */
  private void writeLate(int room) {
    var json = "{\"shop\":\"s\",\"at\":%d}".formatted(START - 60_000);
    var value = json + " ".repeat(LIMIT - room - json.length());
    chain.kafka.write(
        new Partition(ORDERS, 0), START - 60_000, null, value.getBytes(US_ASCII), List.of());
    chain.runFor(A_WHILE);
  }

  private List<InputRecord> outputsWithinTheLimit(ChainStage stage) {
    assertThat(chain.kafka.outputs(stage.output()).stream().map(OutputRecord::size))
        .noneMatch(new OutputLimit(LIMIT)::isExceededBy);
    return chain.kafka.partitions(List.of(stage.output())).stream()
        .flatMap(partition -> chain.kafka.committedRecords(partition).stream())
        .toList();
  }

  private static List<Boolean> have(List<InputRecord> records, String header) {
    return records.stream().map(record -> record.header(header) != null).toList();
  }

  @Test
  void aLateRecordIsForwardedWithTheHeadersThatFit() {
    var sort = forwardingSort(ORDERS);
    sort.start(1);
    chain.runFor(A_WHILE);

    List.of(1_000, 180, 90).forEach(this::writeLate);

    var sorted = outputsWithinTheLimit(sort);
    assertThat(have(sorted, TimeHeader.NAME)).containsExactly(true, false, false);
    assertThat(have(sorted, TimeHeader.LATE_NAME)).containsExactly(true, true, false);
  }

  @Test
  void aRecordThatFitsOutsideAChainPassesThroughIt() {
    var first = chain.repartition("/shop");
    var sort = forwardingSort(first.output());
    chain.stages.forEach(stage -> stage.start(1));
    chain.runFor(A_WHILE);

    List.of(110, 1_000).forEach(this::writeLate);

    assertThat(have(outputsWithinTheLimit(first), TimeHeader.NAME)).containsExactly(false, true);
    assertThat(outputsWithinTheLimit(sort).size()).isEqualTo(2);
  }
}
