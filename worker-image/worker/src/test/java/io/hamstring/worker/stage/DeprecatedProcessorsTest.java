package io.hamstring.worker.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.contract.StageType;
import io.hamstring.contract.batch.BatchBounds;
import io.hamstring.contract.records.AuditRecord.Disposition;
import io.hamstring.contract.settings.InvalidSettings;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.processing.Batch;
import io.hamstring.recovery.processing.Disposal;
import io.hamstring.recovery.processing.ProcessorUnavailableException;
import io.hamstring.recovery.processing.RecordHeader;
import io.hamstring.recovery.processing.Result;
import io.hamstring.recovery.processing.StageProcessor;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.RecordWithoutOutput;
import io.hamstring.stage.RejectedRecord;
import io.hamstring.support.TestRecords;
import io.hamstring.support.TestStageSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("deprecation")
class DeprecatedProcessorsTest {

  private static final String NESTED = "io.hamstring.worker.stage.DeprecatedProcessorsTest$";

  @ParameterizedTest
  @ValueSource(strings = {NESTED + "Counting", NESTED + "Provider", "counting"})
  void aStageIsFoundByItsClassByItsProviderOrByName(String className) throws Exception {
    var batch = TestRecords.batch("copy", "drop", "reject");

    var result = process(create(className, Map.of()), batch);

    assertThat(result.outputs())
        .extracting(output -> output.text() + output.ordinal())
        .containsExactly("copy0", "copy1");
    assertThat(result.outputs().get(1).source()).isSameAs(batch.records().get(0));
    assertThat(result.outputs().get(1).headers().get(0).name()).isEqualTo("in-3-100");
    assertThat(result.recordsWithoutOutput())
        .containsExactly(
            new RecordWithoutOutput(batch.records().get(1), RecordOutcome.INVALID, "a rule"));
    assertThat(result.rejectedRecords())
        .containsExactly(new RejectedRecord(batch.records().get(2), "a reason"));
    assertThat(result.state()).isEqualTo(13);
  }

  @Test
  void theWorkerSeesTheSettingsOfTheStage() {
    var processor = create("counting", Map.of());

    assertThat(processor.lookBack()).isEqualTo(5);
    assertThat(processor.writesOutsideKafka()).isTrue();
    assertThat(processor.batchSize()).contains(7);
    assertThat(processor.batchTimeout()).isEmpty();
    assertThat(processor.unreadyReason()).contains("starting");
  }

  @Test
  void anOutageIsNotTheFaultOfARecord() {
    assertThatThrownBy(() -> process(create("counting", Map.of()), TestRecords.batch("call")))
        .isInstanceOf(io.hamstring.stage.ProcessorUnavailableException.class)
        .hasMessage("no database");
  }

  @Test
  void aProviderReportsInvalidSettings() {
    assertThatThrownBy(() -> create("counting", Map.of("key", 1)))
        .isInstanceOf(InvalidSettingsException.class)
        .hasMessage("config: must be empty");
  }

  private static io.hamstring.stage.StageProcessor<?> create(
      String className, Map<String, Object> config) {
    return TestProcessors.factory()
        .create(TestStageSettings.of(StageType.CUSTOM, className, config));
  }

  private static <S> io.hamstring.stage.Result<S> process(
      io.hamstring.stage.StageProcessor<S> processor, io.hamstring.stage.Batch batch)
      throws Exception {
    return processor.process(batch, processor.initialState());
  }

  /** Registered for the service loader. */
  public static final class Provider implements StageProcessorProvider {

    @Override
    public String name() {
      return "counting";
    }

    @Override
    public StageProcessor<?> processor(WorkerSettings settings) {
      if (!settings.stage().config().isEmpty()) {
        throw new InvalidSettings(List.of("config: must be empty"));
      }
      return new Counting();
    }
  }

  /** Does what each record says, and counts the records. */
  public static final class Counting implements StageProcessor<Integer> {

    @Override
    public Result<Integer> process(Batch batch, Integer count)
        throws ProcessorUnavailableException {
      var result = new Result.Builder();
      for (var record : batch.records()) {
        var headers = List.of(new RecordHeader(record.id(), null));
        switch (TestRecords.text(record.value())) {
          case "drop" -> result.disposal(new Disposal(record, Disposition.INVALID, "a rule"));
          case "reject" -> result.rejection(record, "a reason");
          case "call" -> throw new ProcessorUnavailableException("no database", null);
          default ->
              result
                  .output("out", null, record.value(), record)
                  .output("out", null, record.value(), headers, record);
        }
      }
      return result.build(count + batch.size());
    }

    @Override
    public Integer initialState() {
      return 10;
    }

    @Override
    public int lookBack() {
      return 5;
    }

    @Override
    public boolean effectsLeaveKafka() {
      return true;
    }

    @Override
    public BatchBounds ownBounds() {
      return new BatchBounds(7, null);
    }

    @Override
    public Optional<String> whyUnready() {
      return Optional.of("starting");
    }
  }
}
