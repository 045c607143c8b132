package io.hamstring.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.settings.FormatSettings;
import io.hamstring.contract.settings.FormatSettings.OutputSchemas;
import io.hamstring.contract.settings.FormatSettings.SchemaVersion;
import io.hamstring.formats.RecordedRegistry.Example;
import io.hamstring.formats.registry.RegistryClient;
import io.hamstring.formats.runtime.SchemaCache;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.OffsetStoringProcessor;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StageTestDriver;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulStageProcessor;
import io.hamstring.stage.Timer;
import io.hamstring.stage.TimerProcessor;
import io.hamstring.stage.Timers;
import io.hamstring.stage.UndecidedFailureException;
import io.hamstring.stage.internal.DueProcessor;
import io.hamstring.stage.internal.storage.LookupTableStore;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FormatProcessorTest {

  private static final Partition INPUT = new Partition("in", 0);
  private static final String TO_STAGE = "pipeline-custom_to_custom-next";
  private static final List<Example> EXAMPLES = RecordedRegistry.examples();
  private static final Example ORDER = EXAMPLES.get(1);
  private static final Example REVIEW = EXAMPLES.get(3);
  private static final RecordProcessor COPY =
      (record, output) -> output.sendText("next", record.key(), record.text());
  private static final OutputSchemas AS_ORDERS =
      new OutputSchemas(
          TO_STAGE, new SchemaVersion("orders-key", 1), new SchemaVersion("orders-value", 1));

  private RecordedRegistry registry;
  private StageProcessor<?> processor;
  private long nextOffset;

  private record Fetched(Partition partition, long offset, long timestamp, byte[] key, byte[] value)
      implements InputRecord {}

  /** Sets timers with the original and the decoded key. Each sends its key as bytes and as text. */
  private static final class Delay implements TimerProcessor {

    @Override
    public void process(InputRecord record, StateStore store, Timers timers, RecordOutput output) {
      store.put("value", record.value());
      timers.set(record.key(), "original", 10);
      timers.set(record.decodedKey(), "decoded", 20);
    }

    @Override
    public void onTimer(Timer timer, StateStore store, Timers timers, RecordOutput output) {
      output.send("next", timer.key(), store.get("value"));
      output.send("next", timer.keyText().getBytes(UTF_8), store.get("value"));
    }
  }

  @BeforeEach
  void startRegistry() throws IOException {
    registry = new RecordedRegistry();
  }

  @AfterEach
  void stop() {
    if (processor != null) {
      processor.close();
    }
    registry.close();
  }

  private void start(StageProcessor<?> stage, OutputSchemas... outputs) {
    start(stage, new FormatSettings(registry.settings(), true, true, List.of(outputs), List.of()));
  }

  private void start(StageProcessor<?> stage, FormatSettings settings) {
    var cache =
        new SchemaCache(new RegistryClient(settings.registry(), null), Duration.ofMinutes(1));
    processor = FormatProcessor.around(stage, settings, List.of(TO_STAGE), cache);
    processor.init(new StageContext("test", List.of(TO_STAGE), Map.of()));
  }

  private InputRecord record(Example example) {
    return record(example.key(), example.value());
  }

  private InputRecord record(byte[] key, byte[] value) {
    return new Fetched(INPUT, nextOffset++, 0, key, value);
  }

  private PartialResult<?> call(InputRecord... records) throws Exception {
    return call(processor, new Batch(INPUT, List.of(records)));
  }

  private static <S> PartialResult<S> call(StageProcessor<S> stage, Batch batch) throws Exception {
    return stage.processUntilStopped(batch, stage.initialState(), () -> false);
  }

  @Test
  void eachRecordIsReadWithItsOwnSchemaAndKeepsTheBytesOfItsKey() throws Exception {
    start(StageProcessor.of(COPY));
    var records = EXAMPLES.stream().map(this::record).toArray(InputRecord[]::new);

    var outputs = call(records).result().outputs();

    assertThat(outputs.stream().map(OutputRecord::text))
        .isEqualTo(EXAMPLES.stream().map(Example::json).toList());
    assertThat(outputs.stream().map(OutputRecord::key))
        .containsExactlyElementsOf(EXAMPLES.stream().map(Example::key).toList());
    assertThat(outputs.stream().map(OutputRecord::source)).containsExactly(records);
    assertThat(registry.requests()).allMatch(request -> request.startsWith("GET "));
  }

  /** A fingerprint is compared with the encoded record in Kafka. */
  @Test
  void aDecodedRecordKeepsItsStoredForm() throws Exception {
    var stored = new ArrayList<InputRecord>();
    start(StageProcessor.of((record, _) -> stored.add(record.stored())));
    var encoded = record(ORDER);

    call(encoded);

    assertThat(stored).containsExactly(encoded);
  }

  @Test
  void outputsAreEncodedAndTombstonesStayTombstones() throws Exception {
    start(StageProcessor.of(COPY), AS_ORDERS);

    var outputs =
        call(record(ORDER), record(ORDER.key(), null), record(null, null)).result().outputs();

    assertThat(outputs.stream().map(OutputRecord::value))
        .containsExactly(ORDER.value(), null, null);
    assertThat(outputs.stream().map(OutputRecord::key))
        .containsExactly(ORDER.key(), ORDER.key(), null);
  }

  @Test
  void stateUsesTheBytesOfAKeyAndAKeyThatIsSentAsJsonGetsThemBack() throws Exception {
    start(
        StatefulStageProcessor.of(
            (record, store, output) -> {
              store.put(record.key(), record.decodedKey());
              output.send(record.decodedKey(), "");
            }));

    var result = call(record(ORDER)).result();

    assertThat(((StateSnapshot) result.state()).open().get(ORDER.key()))
        .asString()
        .isEqualTo("{\"number\":1}");
    assertThat(result.outputs().get(0).key()).isEqualTo(ORDER.key());
  }

  @Test
  void theOutputsOfTimersAreEncoded() throws Exception {
    start(StatefulStageProcessor.of(new Delay()), AS_ORDERS);

    var outputs = outputsOfTimers();

    assertThat(outputs).map(OutputRecord::key).hasSize(4).containsOnly(ORDER.key());
    assertThat(outputs).map(OutputRecord::value).containsOnly(ORDER.value());
    assertThat(outputs).map(OutputRecord::timestamp).containsExactly(10L, 10L, 20L, 20L);
    assertThat(outputs).map(OutputRecord::source).hasOnlyElementsOfType(Timer.class);
  }

  @Test
  void withoutAKeySchemaATimersKeyIsWrittenAsItWasSet() throws Exception {
    start(StatefulStageProcessor.of(new Delay()));

    var decoded = "{\"number\":1}".getBytes(UTF_8);

    assertThat(outputsOfTimers())
        .map(OutputRecord::key)
        .containsExactly(ORDER.key(), ORDER.key(), decoded, decoded);
  }

  @Test
  void aStageWithoutTimersHasNoDueWork() {
    start(StageProcessor.of(COPY));

    assertThat(DueProcessor.of(processor)).isEmpty();
  }

  private List<OutputRecord> outputsOfTimers() throws Exception {
    var driver = StageTestDriver.ofBatches(processor);
    driver.process(List.of(driver.binaryRecord(ORDER.key(), ORDER.value())));
    return driver.advanceTimeTo(Instant.ofEpochMilli(20)).outputs();
  }

  @Test
  void theKeyOfALookupTableIsWrittenAsTheStagePassedIt() throws Exception {
    var settings =
        new FormatSettings(registry.settings(), true, true, List.of(), List.of(TO_STAGE));
    start(
        StageProcessor.of((record, output) -> output.sendText("next", record.decodedKey(), "row")),
        settings);

    assertThat(call(record(ORDER)).result().outputs().get(0).key())
        .asString()
        .isEqualTo("{\"number\":1}");
  }

  @Test
  void aRecordThatTheStageRejectsOrFiltersIsTheOriginal() throws Exception {
    start(
        StageProcessor.of(
            (record, output) -> {
              if (record.offset() == 0) {
                output.reject("no");
              }
            }));
    var rejected = record(ORDER);
    var filtered = record(ORDER);

    var result = call(rejected, filtered).result();

    assertThat(result.rejectedRecords().get(0).record()).isSameAs(rejected);
    assertThat(result.recordsWithoutOutput().get(0).record()).isSameAs(filtered);
  }

  @Test
  void aCallEndsBeforeARecordWithoutMagicByteWhichIsThenRejected() throws Exception {
    start(StageProcessor.of(COPY));
    var good = record(ORDER);
    var bad = record(ORDER.key(), "{\"number\": 1}".getBytes(UTF_8));
    var later = record(ORDER);

    var before = call(good, bad, later);
    var at = call(bad, later);

    assertThat(before.records()).isOne();
    assertThat(before.failure()).isNull();
    assertThat(at.records()).isZero();
    assertThat(at.failedRecords()).isOne();
    assertThat(at.failure())
        .isInstanceOf(RecordRejectedException.class)
        .hasMessageContainingAll("magic byte", "inputs.valueFormat");
    assertThat(call(record(new byte[0], ORDER.value())).failure())
        .hasMessageContaining("inputs.keyFormat");
  }

  @Test
  void anUnknownIdIsUndecided() throws Exception {
    start(StageProcessor.of(COPY));
    var value = ByteBuffer.allocate(6).putInt(1, RecordedRegistry.UNKNOWN_ID).array();

    assertThat(call(record(null, value)).failure())
        .isInstanceOf(UndecidedFailureException.class)
        .hasMessageContainingAll("no schema with the ID 999999", "spec.schemaRegistry.url");
  }

  @Test
  void inAnOutageKnownSchemasContinueAndOthersWaitUntilItEnds() throws Exception {
    start(StageProcessor.of(COPY), new OutputSchemas(TO_STAGE, AS_ORDERS.key(), null));
    call(record(ORDER));
    registry.handleWith(exchange -> RecordedRegistry.send(exchange, 503, "down"));

    assertThat(call(record(ORDER), record(REVIEW)).records()).isOne();
    assertThat(call(record(REVIEW)).failure())
        .isInstanceOf(ProcessorUnavailableException.class)
        .hasMessageContaining("status 503");
    processor.prepare();

    registry.handleWith(registry::answer);
    await().until(() -> call(record(REVIEW)).records() == 1);
  }

  @Test
  void anOutputThatDoesNotFitFailsTheCallAndNamesTheField() throws Exception {
    start(StageProcessor.of(COPY), AS_ORDERS);

    var partial = call(record(ORDER), record(REVIEW));

    assertThat(partial.result().outputs()).isEmpty();
    assertThat(partial.failedRecords()).isEqualTo(2);
    assertThat(partial.failure())
        .isNotInstanceOf(RecordRejectedException.class)
        .hasNoCause()
        .hasMessageContainingAll("output to next", "field /stars");
  }

  @Test
  void aProtobufOutputOrAMissingVersionKeepsTheWorkerFromStarting() {
    Map.of(
            new SchemaVersion("visits-value", 1), "version 1 of subject visits-value is Protobuf",
            new SchemaVersion("orders-value", 2), "has no version 2 of subject orders-value")
        .forEach(
            (version, reason) -> {
              start(StageProcessor.of(COPY), new OutputSchemas(TO_STAGE, null, version));
              assertThatThrownBy(processor::prepare)
                  .isInstanceOf(ProcessorUnavailableException.class)
                  .hasMessageContaining(reason);
              processor.close();
            });
  }

  @Test
  void aCallTakesOnlyAsManyRecordsAsFitIntoItsMemory() throws Exception {
    start(StageProcessor.of(COPY));
    var records = Stream.generate(() -> record(ORDER)).limit(10_000).toList();

    assertThat(call(records.toArray(InputRecord[]::new)).records()).isBetween(2_000, 3_000);
    assertThat(process(processor, new Batch(INPUT, records))).hasSize(10_000);
  }

  @Test
  void aStageThatTakesFewRecordsGetsFewUntilItTakesMore() throws Exception {
    var offered = new ArrayList<Integer>();
    start(
        new StageProcessor<Void>() {
          @Override
          public Result<Void> process(Batch batch, Void state) {
            return new Result.Builder().build();
          }

          @Override
          public PartialResult<Void> processUntilStopped(
              Batch batch, Void state, BooleanSupplier stop) {
            offered.add(batch.size());
            return new PartialResult<>(
                process(batch, state), offered.size() < 3 ? 1 : batch.size(), null);
          }
        });
    var records = Stream.generate(() -> record(ORDER)).limit(10).toArray(InputRecord[]::new);

    for (int calls = 0; calls < 7; calls++) {
      call(records);
    }

    assertThat(offered).containsExactly(10, 2, 2, 4, 8, 10, 10);
  }

  private static <S> List<OutputRecord> process(StageProcessor<S> stage, Batch batch)
      throws Exception {
    return stage.process(batch, null).outputs();
  }

  /** A method that is added to these interfaces must not silently get its default here. */
  @Test
  @SuppressWarnings("unchecked")
  void everyCapabilityOfAStageIsPassedOn() throws Exception {
    var called = new ArrayList<String>();
    start(
        (StageProcessor<Void>)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {OffsetStoringProcessor.class},
                (proxy, method, arguments) -> {
                  called.add(method.getName());
                  return zero(method.getReturnType());
                }));

    for (var method : OffsetStoringProcessor.class.getMethods()) {
      if (!Modifier.isStatic(method.getModifiers())
          && !method.getName().matches("process.*|isNonBlocking")) {
        method.invoke(processor, new Object[method.getParameterCount()]);
        assertThat(called).contains(method.getName());
      }
    }
    assertThat(Stream.of(InputRecord.class.getMethods()))
        .filteredOn(method -> !method.getName().matches("(keyT|t)ext|header|size|id|uniqueId"))
        .map(Method::getName)
        .isSubsetOf(
            Stream.of(DecodedRecord.class.getDeclaredMethods()).map(Method::getName).toList());
  }

  private static Object zero(Class<?> type) {
    return Map.<Class<?>, Object>of(int.class, 0, boolean.class, false).get(type);
  }

  @Test
  void theWrappedStageReceivesTheLookupTables() {
    var received = new ArrayList<LookupTables>();
    var stage =
        new RecordProcessor() {
          @Override
          public void init(StageContext context, LookupTables tables) {
            received.add(tables);
          }

          @Override
          public void process(InputRecord record, RecordOutput output) {}
        };
    start(StageProcessor.of(stage));
    var tables = LookupTables.of(List.of(new LookupTableStore("merchants")));
    processor.init(new StageContext("test", List.of(TO_STAGE), Map.of()), tables);
    assertThat(received).containsExactly(LookupTables.NONE, tables);
  }
}
