package io.hamstring.worker.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.FormatSettings;
import io.hamstring.contract.settings.FormatSettings.OutputSchemas;
import io.hamstring.contract.settings.FormatSettings.SchemaVersion;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.formats.RecordedRegistry;
import io.hamstring.formats.RecordedRegistry.Example;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.TestRecords;
import io.hamstring.support.TestStageSettings;
import io.hamstring.worker.stage.StageProcessorFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RegistryRepartitionTest {

  private static final Example ORDER = RecordedRegistry.examples().get(1);
  private static final InputRecord RECORD = TestRecords.record(0, ORDER.key(), ORDER.value());

  @Test
  void pointersSeeTheDecodedValueAndItsBytesAreForwarded() throws Exception {
    var output = repartition(Map.of("key", "/number"), false, List.of()).outputs().getFirst();

    assertThat(output.key()).asString(UTF_8).isEqualTo("1");
    assertThat(output.value()).isEqualTo(ORDER.value());
  }

  @Test
  void aRejectedRecordIsTheEncodedOne() throws Exception {
    var rejected = repartition(Map.of("key", "/absent"), false, List.of()).rejectedRecords();

    assertThat(rejected).extracting(rejection -> rejection.record()).containsExactly(RECORD);
  }

  @Test
  void aDecodedKeyIsForwardedAsText() throws Exception {
    assertThat(repartition(Map.of(), true, List.of()).outputs())
        .extracting(OutputRecord::key)
        .containsExactly("{\"number\":1}".getBytes(UTF_8));
  }

  @Test
  void outputSchemasEncodeTheKeyAndTheValue() throws Exception {
    var schemas =
        new OutputSchemas(
            "out", new SchemaVersion("orders-key", 1), new SchemaVersion("orders-value", 1));

    var output = repartition(Map.of(), true, List.of(schemas)).outputs().getFirst();

    assertThat(output.key()).isEqualTo(ORDER.key());
    assertThat(output.value()).isEqualTo(ORDER.value());
  }

  private Result<?> repartition(
      Map<String, Object> config, boolean readsKeys, List<OutputSchemas> schemas) throws Exception {
    var settings =
        TestStageSettings.of(
            StageType.REPARTITION, null, config, new Output("out", StageType.CUSTOM));
    var factory =
        new StageProcessorFactory(
            getClass().getClassLoader(), TestStageSettings.CLOCK, Path.of(""));
    try (var registry = new RecordedRegistry()) {
      var decodedKeys = readsKeys ? List.of("out") : List.<String>of();
      var formats = new FormatSettings(registry.settings(), readsKeys, true, schemas, decodedKeys);
      try (var stage = factory.create(settings.with(settings.stage().withFormats(formats)))) {
        return process(stage);
      }
    }
  }

  private static <S> Result<S> process(StageProcessor<S> stage) throws Exception {
    return stage.process(new Batch(RECORD.partition(), List.of(RECORD)), stage.initialState());
  }
}
