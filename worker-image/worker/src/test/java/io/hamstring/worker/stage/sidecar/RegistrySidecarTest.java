package io.hamstring.worker.stage.sidecar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.FormatSettings;
import io.hamstring.contract.settings.FormatSettings.OutputSchemas;
import io.hamstring.contract.settings.FormatSettings.SchemaVersion;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.formats.RecordedRegistry;
import io.hamstring.stage.Batch;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StageTestDriver;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.internal.DueCall;
import io.hamstring.stage.internal.DueProcessor;
import io.hamstring.support.TestRecords;
import io.hamstring.support.TestStageSettings;
import io.hamstring.worker.stage.StageProcessorFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegistrySidecarTest {

  @Test
  void aSidecarSeesJsonWhileItsStateAndOutputsKeepTheBytesOfTheKey() throws Exception {
    var order = RecordedRegistry.examples().get(1);
    var record = TestRecords.record(0, order.key(), order.value());
    try (var registry = new RecordedRegistry();
        var sidecar = new TestSidecar();
        var processor = processor(registry, sidecar)) {
      sidecar.respondsWith(
          id ->
              """
              {"requestId": "%s", "states": [{"id": "in-3-0", "value": 1}],
               "outputs": [{"key": "{\\"number\\":1}", "value": %s, "sources": ["in-3-0"]}]}"""
                  .formatted(id, order.json()));

      var result = process(processor, new Batch(record.partition(), List.of(record)));

      assertThat(sidecar.requests().get(0))
          .contains(
              "\"key\":\"{\\\"number\\\":1}\"",
              "\"value\":" + order.json(),
              "\"typeName\":\"shop.Order\"");
      assertThat(result.outputs().get(0).key()).isEqualTo(order.key());
      assertThat(result.outputs().get(0).value()).isEqualTo(order.value());
      assertThat(((StateSnapshot) result.state()).open().get(order.key())).containsExactly('1');
    }
  }

  @Test
  void aTimerHasTheDecodedKeyAndItsOutputTheBytesOfTheKey() throws Exception {
    var order = RecordedRegistry.examples().get(1);
    var record = TestRecords.record(0, order.key(), order.value());
    try (var registry = new RecordedRegistry();
        var sidecar = new TestSidecar();
        var processor = processor(registry, sidecar)) {
      sidecar.asksFor("timers");
      await().ignoreExceptions().untilAsserted(processor::prepare);
      sidecar.respondsWith(
          """
          {"requestId": "%s", "drops": [{"id": "in-3-0", "rule": "r"}],
           "timers": [{"id": "in-3-0", "name": "t", "timestamp": 0}]}"""
              ::formatted);
      var state = process(processor, new Batch(record.partition(), List.of(record))).state();
      sidecar.respondsWith(
          id ->
              """
              {"requestId": "%s",
               "outputs": [{"key": "{\\"number\\":1}", "value": %s, "sources": ["%s"]}]}"""
                  .formatted(id, order.json(), id.substring(0, id.indexOf('/'))));
      var call = new DueCall(record.partition(), record.timestamp(), 1, 1, () -> false);

      var result = DueProcessor.of(processor).orElseThrow().processDue(call, (StateSnapshot) state);

      assertThat(sidecar.requests().getLast()).contains("\"key\":\"{\\\"number\\\":1}\"");
      assertThat(result.outputs().getFirst().key()).isEqualTo(order.key());
      assertThat(result.outputs().getFirst().value()).isEqualTo(order.value());
    }
  }

  @Test
  @Tag("slow")
  void aPythonStageGetsTheNameOfTheType(@TempDir Path folder) throws Exception {
    var driver = StageTestDriver.of((record, output) -> {});
    var records =
        List.of(driver.typedRecord("bank.Withdrawn", null, "{}"), driver.record(null, "{}"));
    try (var python = PythonStage.of(folder, "output.send_text(None, str(record.type_name))");
        var processor = python.processor(Map.of(), "out")) {
      var result = process(processor, new Batch(records.get(0).partition(), records));

      assertThat(result.outputs())
          .map(OutputRecord::text)
          .containsExactly("bank.Withdrawn", "None");
    }
  }

  private StageProcessor<?> processor(RecordedRegistry registry, TestSidecar sidecar) {
    var settings =
        TestStageSettings.of(
            StageType.CUSTOM,
            null,
            Map.of("sidecar", Map.of("port", sidecar.port(), "state", true)),
            new Output("out", StageType.CUSTOM));
    var output = new OutputSchemas("out", null, new SchemaVersion("orders-value", 1));
    var formats = new FormatSettings(registry.settings(), true, true, List.of(output), List.of());
    return new StageProcessorFactory(
            getClass().getClassLoader(), TestStageSettings.CLOCK, Path.of(""))
        .create(settings.with(settings.stage().withFormats(formats)));
  }

  private static <S> Result<S> process(StageProcessor<S> processor, Batch batch) throws Exception {
    return processor.process(batch, processor.initialState());
  }
}
