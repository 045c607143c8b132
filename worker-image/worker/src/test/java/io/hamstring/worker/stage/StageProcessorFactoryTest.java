package io.hamstring.worker.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.recovery.loop.ProcessingLoop;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StageTestDriver;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;
import io.hamstring.support.TestRecords;
import io.hamstring.support.TestStageSettings;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class StageProcessorFactoryTest {

  private static final Output OUT = new Output("out", StageType.CUSTOM);

  @ParameterizedTest
  @CsvSource({
    "LOGSERVER, LogserverProcessor", "COLLECTOR, CollectorProcessor",
    "PREFILTER, PrefilterProcessor", "INSPECTOR, InspectorProcessor",
    "DETECTOR,  DgaDetectorProcessor", "ALERTER,   AlerterProcessor",
  })
  void everyTypeHasABuiltInProcessor(StageType type, String name) {
    var processor =
        TestProcessors.factory().create(TestStageSettings.of(type, null, Map.of(), OUT));

    assertThat(processor.getClass().getSimpleName()).isEqualTo(name);
  }

  @ParameterizedTest
  @CsvSource({"LOGSERVER", "COLLECTOR", "PREFILTER", "INSPECTOR", "DETECTOR", "ALERTER"})
  void unknownKeysAreRejected(StageType type) {
    assertThat(problems(type, null, Map.of("bachSize", 7), OUT))
        .hasSize(1)
        .first()
        .asString()
        .startsWith("config.bachSize: is unknown; known keys are ");
  }

  @Test
  void aSettingForTheCodeOfASidecarIsReferredToItsEnvironment() {
    var config = Map.<String, Object>of("sidecar", Map.of(), "dailyLimit", 5);

    assertThat(problems(StageType.CUSTOM, null, config, OUT))
        .singleElement()
        .asString()
        .startsWith("config.dailyLimit: ")
        .contains("processor.container.env");
  }

  @Test
  void allProblemsAreReportedTogether() {
    var problems =
        problems(
            StageType.COLLECTOR,
            null,
            Map.of("batchSize", 0, "batchTimeout", 30, "ipv4PrefixLength", 33, "nonsense", 1));

    assertThat(problems)
        .anyMatch(p -> p.startsWith("config.batchSize: must be a whole number from 1 "))
        .anyMatch(p -> p.startsWith("config.batchTimeout: '30' is not a valid duration"))
        .anyMatch(p -> p.startsWith("config.ipv4PrefixLength: must be a whole number from 1 to 32"))
        .anyMatch(p -> p.startsWith("config.nonsense: is unknown"))
        .anyMatch(p -> p.startsWith("outputs: a collector needs a topic"))
        .hasSize(5);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          LOGSERVER | keyBy              | host      | config.keyBy: must be one of subnet, messageId, was 'host'
          PREFILTER | relevanceMethod    | all       | config.relevanceMethod: must be one of no_
          INSPECTOR | inspectorClassName | Inspector | config.inspectorClassName: must be one of NoInsp
          INSPECTOR | maxRecordBytes     | 10        | config.maxRecordBytes: must be from 1k
          DETECTOR  | detectorClassName  | X         | config.detectorClassName: must be one of DGADet
          DETECTOR  | threshold          | 1.5       | config.threshold: must be a number from 0
          ALERTER   | logToFile          | maybe     | config.logToFile: must be true or false
          ALERTER   | logRotation        | 7         | config.logRotation: must be a mapping
          """)
  void anInvalidValueIsReportedWithTheValidOnes(
      StageType type, String key, String value, String problem) {
    assertThat(problems(type, null, Map.of(key, value), OUT))
        .hasSize(1)
        .first()
        .asString()
        .startsWith(problem);
  }

  @Test
  void aReaderOfTheWrongTypeIsRejected() {
    assertThat(problems(StageType.LOGSERVER, null, Map.of(), new Output("x", StageType.DETECTOR)))
        .containsExactly(
            "outputs: a logserver writes for a collector or custom, but x is read by a detector");
    assertThat(problems(StageType.ALERTER, null, Map.of()))
        .containsExactly(
            "outputs: an alerter needs an output topic, config.logToFile: true or config.webhook");
    assertThat(problems(StageType.CUSTOM, null, Map.of(), OUT))
        .containsExactly("className or config.sidecar: one is required for a custom stage");
  }

  @Test
  void aSinkReadsOnlyMonitoringTopicsAndWritesNone() {
    var wrong = Map.<String, Object>of("connectTimeout", "1ms", "database", "a-b", "batchSize", 0);

    assertThat(problems(StageType.MONITORING, null, wrong, OUT))
        .anyMatch(p -> p.startsWith("config.url: is required, such as http"))
        .anyMatch(p -> p.startsWith("config.connectTimeout: must be from 100ms to 10m"))
        .anyMatch(p -> p.startsWith("config.database: must be letters, digits and '_'"))
        .anyMatch(p -> p.startsWith("config.batchSize: must be a whole number from 1"))
        .anyMatch(p -> p.startsWith("outputs: a monitoring stage writes to ClickHouse only"))
        .anyMatch(
            p ->
                p.startsWith(
                    "inputs: in is not a monitoring topic; valid topics are clickhouse_al"))
        .hasSize(6);
    assertThat(problems(StageType.MONITORING, null, Map.of("url", "http://u:secret@ch:8123")))
        .contains("config.url: must not contain a user; use username and passwordFile instead")
        .noneMatch(problem -> problem.contains("secret@"));
  }

  @ParameterizedTest
  @EnumSource(names = {"CUSTOM", "DETECTOR"})
  void aCustomProcessorIsCreatedByItsConstructor(StageType type) {
    var settings = TestStageSettings.of(type, Own.class.getName(), Map.of("any", 1), OUT);

    assertThat(TestProcessors.factory().create(settings)).isInstanceOf(Own.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          no.such.Class                                       | no.such.Class is not on the class path
          java.lang.String                                    | must implement io.hamstring.stage.RecordProcessor or
          io.hamstring.worker.stage.StageProcessorFactoryTest$NoWay    | a public constructor without arguments
          io.hamstring.worker.stage.StageProcessorFactoryTest$Failing  | failed in its constructor: java.lang.Ill
          io.hamstring.worker.stage.StageProcessorFactoryTest$Static   | cannot be loaded: java.lang.NumberFormatException
          io.hamstring.worker.stage.StageProcessorFactoryTest$Single   | config: greeting is missing
          """)
  void anUnusableCustomClassIsReportedWithTheReason(String className, String why) {
    assertThat(problems(StageType.CUSTOM, className, Map.of(), OUT))
        .hasSize(1)
        .first()
        .asString()
        .contains(why);
  }

  @Test
  void aClassForANewerJavaIsReportedWithBothRemedies(@TempDir Path folder) throws Exception {
    int release = Runtime.version().feature();
    // The magic number, and the minor and major version of the next release.
    var header = ByteBuffer.allocate(8).putInt(0xCAFEBABE).putInt(45 + release).array();
    Files.write(folder.resolve("Orders.class"), header);
    var settings = TestStageSettings.of(StageType.CUSTOM, "Orders", Map.of(), OUT);

    try (var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
      var factory = new StageProcessorFactory(loader, TestStageSettings.CLOCK, folder);

      assertThatThrownBy(() -> factory.create(settings))
          .isInstanceOf(InvalidSettingsException.class)
          .hasMessageContainingAll(
              "Orders needs a newer Java", "--release " + release, "image with a newer JDK");
    }
  }

  @Test
  void aRecordProcessorGetsItsConfigurationAndWritesToTheOutputTopics() throws Exception {
    var settings =
        TestStageSettings.of(
            StageType.CUSTOM, Single.class.getName(), Map.of("greeting", "hello "), OUT);

    var result =
        TestProcessors.factory().create(settings).process(TestRecords.batch("world"), null);

    assertThat(result.outputs())
        .singleElement()
        .matches(output -> output.topic().equals(OUT.topic()))
        .matches(output -> output.text().equals("hello world"));
  }

  /** Processes one record at a time. */
  public static class Single implements RecordProcessor {

    private String greeting;

    @Override
    public void init(StageContext context) {
      if (!context.config().containsKey("greeting")) {
        throw new IllegalArgumentException("greeting is missing");
      }
      greeting = context.config().get("greeting").toString();
    }

    @Override
    public void process(InputRecord record, RecordOutput output) {
      output.send(record.key(), greeting + record.text());
    }
  }

  private static List<String> problems(
      StageType type, String className, Map<String, Object> config, Output... outputs) {
    var settings = TestStageSettings.of(type, className, config, outputs);
    return catchThrowableOfType(
            InvalidSettingsException.class, () -> TestProcessors.factory().create(settings))
        .problems();
  }

  public static class Own implements StageProcessor<Void> {

    @Override
    public Result<Void> process(Batch batch, Void state) {
      return new Result.Builder().build();
    }
  }

  public static final class NoWay extends Own {

    public NoWay(String argument) {
      assertThat(argument).isNotNull();
    }
  }

  public static final class Failing extends Own {

    public Failing() {
      throw new IllegalStateException("no model");
    }
  }

  public static final class Static extends Own {

    static final int LIMIT = Integer.parseInt("none");
  }

  @Test
  void theExceptionOfAConstructorIsKeptForTheLog() {
    var settings = TestStageSettings.of(StageType.CUSTOM, Failing.class.getName(), Map.of(), OUT);

    assertThatThrownBy(() -> TestProcessors.factory().create(settings))
        .hasRootCauseMessage("no model");
  }

  @Test
  void aRecordProcessorCanKeepState() throws Exception {
    var settings = TestStageSettings.of(StageType.CUSTOM, Joining.class.getName(), Map.of(), OUT);

    var driver = StageTestDriver.ofBatches(TestProcessors.factory().create(settings));

    assertThat(driver.process("a", "b").outputs().get(1).text()).isEqualTo("ab");
  }

  @Test
  void parallelRecordsAreOnlyForOwnStagesWithoutState() {
    assertThat(createParallel(StageType.CUSTOM, Own.class.getName())).isInstanceOf(Own.class);
    assertThatThrownBy(() -> createParallel(StageType.CUSTOM, Joining.class.getName()))
        .isInstanceOf(InvalidSettingsException.class)
        .hasMessageStartingWith("parallelRecords cannot be used for a stage with state");
    assertThatThrownBy(() -> createParallel(StageType.PREFILTER, null))
        .isInstanceOf(InvalidSettingsException.class)
        .hasMessageStartingWith("parallelRecords: is only for stages with a className");
  }

  @Test
  void aStatefulStageWithSeveralInputsStartsOnlyIfSeparateStateIsIntended() {
    var sidecar = Map.<String, Object>of("sidecar", Map.of("state", true));
    for (var stateful :
        List.of(
            TestStageSettings.of(StageType.CUSTOM, Joining.class.getName(), Map.of(), OUT),
            TestStageSettings.of(StageType.DETECTOR, Joining.class.getName(), Map.of(), OUT),
            TestStageSettings.of(StageType.CUSTOM, null, sidecar, OUT))) {
      var settings = stateful.withInputs(List.of("payments", "refunds"));

      assertThatThrownBy(() -> TestProcessors.factory().create(settings))
          .isInstanceOf(InvalidSettingsException.class)
          .hasMessageContainingAll("inputs: {topics: [payments, refunds]}", "statePerInput");
      try (var started =
          TestProcessors.factory()
              .create(settings.with(settings.stage().withStatePerInput(true)))) {
        assertThat(started.initialState()).isNotNull();
      }
    }
  }

  @Test
  void statelessAndBuiltInStagesCanHaveSeveralInputs() {
    for (var other :
        List.of(
            TestStageSettings.of(StageType.CUSTOM, Own.class.getName(), Map.of(), OUT),
            TestStageSettings.of(StageType.DETECTOR, null, Map.of(), OUT))) {
      var settings = other.withInputs(List.of("payments", "refunds"));
      var processor = TestProcessors.factory().create(settings);

      assertThatCode(() -> ProcessingLoop.requireSupported(settings.stage(), processor))
          .doesNotThrowAnyException();
    }
  }

  private static StageProcessor<?> createParallel(StageType type, String className) {
    var settings = TestStageSettings.of(type, className, Map.of(), OUT);
    return TestProcessors.factory()
        .create(settings.with(settings.stage().withRecordLimits(new RecordLimits(8, 0))));
  }

  public static final class Joining implements StatefulRecordProcessor {
    @Override
    public void process(InputRecord record, StateStore store, RecordOutput output) {
      store.putText("all", Objects.toString(store.getText("all"), "") + record.text());
      output.send(record.key(), store.get("all"));
    }
  }
}
