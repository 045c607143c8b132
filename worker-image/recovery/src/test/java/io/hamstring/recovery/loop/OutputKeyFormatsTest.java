package io.hamstring.recovery.loop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.contract.settings.FormatSettings;
import io.hamstring.contract.settings.FormatSettings.OutputSchemas;
import io.hamstring.contract.settings.FormatSettings.Registry;
import io.hamstring.contract.settings.FormatSettings.SchemaVersion;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a stage with {@code keyFormat: registry}. Each letter is a record, see {@link #process}.
 */
class OutputKeyFormatsTest {

  private static final String OTHER = "other";
  private static final Registry REGISTRY =
      new Registry("http://r", null, null, null, List.of(), FormatSettings.Mapping.V1);

  private final Scenario scenario = Scenario.of(StageProcessor.of(OutputKeyFormatsTest::process));

  private static void process(InputRecord record, RecordOutput output) {
    var plain = "new".getBytes(UTF_8);
    switch (record.text().substring("key-a=".length())) {
      case "u" -> output.send(Scenario.OUT, record.key(), record.value());
      case "c" -> output.send(Scenario.OUT, plain, record.value());
      case "n" -> output.send(Scenario.OUT, null, record.value());
      case "s" -> output.send(Scenario.OUT, new byte[] {0, 0, 0, 0, 7, 2}, record.value());
      default -> output.send(OTHER, plain, record.value());
    }
  }

  @BeforeEach
  void createTopics() {
    scenario.kafka.create(Scenario.IN, 2, 1_000_000);
    scenario.kafka.create(OTHER, 1, 2_000);
    configure(true, List.of());
  }

  private void configure(boolean readsKeys, List<OutputSchemas> schemas) {
    scenario.outputTopics = List.of(new Output(Scenario.OUT, null), new Output(OTHER, null));
    scenario.formats = new FormatSettings(REGISTRY, readsKeys, true, schemas, List.of());
  }

  private void write(int partition, String letters) {
    letters.chars().forEach(letter -> scenario.write(partition, "key-a=" + (char) letter));
  }

  @ParameterizedTest
  @CsvSource({"uuunuc, 0", "cccncu, 0", "uuunuc, 4"})
  void theFirstKeyInTheSecondFormatBlocksAlsoAfterARestart(String letters, int parallel) {
    scenario.recordLimits = new RecordLimits(parallel, 0);
    write(0, letters + "n");
    var first = scenario.start("pod");
    assertBlockedAt(first, 0, 5);

    var second = scenario.killAndRestart(first);
    assertBlockedAt(second, 0, 5);
    stop(second);

    assertBlockedAt(scenario.start("other"), 0, 5);
    assertThat(scenario.outputs()).hasSize(5);
    assertThat(scenario.texts(Scenario.DEAD)).isEmpty();
  }

  @Test
  void theFormatOfOnePartitionAppliesToTheOthers() {
    write(0, "u");
    var first = scenario.start("pod");
    scenario.runUntilNoLag();
    write(1, "c");
    assertBlockedAt(first, 1, 0);

    assertBlockedAt(scenario.killAndRestart(first), 1, 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"unusu", "cncsc", "uouo"})
  void missingKeysStoredKeysAndOtherTopicsDoNotBlock(String letters) {
    write(0, letters);
    scenario.start("pod");
    scenario.runFor(Duration.ofSeconds(30));

    assertThat(scenario.kafka.lag()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aKeySchemaOrRawKeysEndTheBlock(boolean hasKeySchema) {
    write(0, "uc");
    var worker = scenario.start("pod");
    assertBlockedAt(worker, 0, 1);
    stop(worker);

    var schema = new OutputSchemas(Scenario.OUT, new SchemaVersion("out-key", 1), null);
    configure(hasKeySchema, hasKeySchema ? List.of(schema) : List.of());
    scenario.start("other");
    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).hasSize(2);
  }

  @Test
  void theKeysOfALookupTableDoNotBlock() {
    scenario.formats = new FormatSettings(REGISTRY, true, true, List.of(), List.of(Scenario.OUT));
    write(0, "uc");
    scenario.start("pod");
    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).hasSize(2);
  }

  @Test
  void aSkipKeepsTheFormatAndARewindForgetsIt() {
    write(0, "uccc");
    var first = scenario.start("pod");
    assertBlockedAt(first, 0, 1);
    stop(first);

    moveTo(3, ReplayMetadata.skipped(metadata(), "skip", 1, 3));
    var second = scenario.start("second");
    assertBlockedAt(second, 0, 3);
    stop(second);

    moveTo(2, ReplayMetadata.rewound(metadata(), "back", 2, Instant.EPOCH));
    scenario.start("third");
    scenario.runUntilNoLag();
    assertThat(scenario.outputs()).hasSize(3);
  }

  private void assertBlockedAt(SimulatedWorker worker, int partition, long offset) {
    scenario.runFor(Duration.ofSeconds(90));
    var wait = worker.processingLoop.report().partitions().get(partition).waiting();

    assertThat(scenario.kafka.committed(Scenario.partition(partition))).isEqualTo(offset);
    assertThat(wait.offset()).isEqualTo(offset);
    assertThat(wait.detail()).contains("the keys of out would have two formats", "outputs.schemas");
  }

  private void stop(SimulatedWorker worker) {
    worker.processingLoop.stop();
    scenario.runUntil(worker.processingLoop::isStopped);
  }

  private String metadata() {
    return scenario.kafka.offset(Scenario.partition(0)).orElseThrow().metadata();
  }

  private void moveTo(long offset, String metadata) {
    scenario.kafka.rewind(
        Scenario.partition(0), new CommittedOffset(Position.at(offset), metadata));
  }
}
