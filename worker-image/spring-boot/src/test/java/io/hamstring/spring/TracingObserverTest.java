package io.hamstring.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.jdbc.JdbcSink;
import io.hamstring.spring.HamstringAutoConfiguration.RecordObservers;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.RecordObserver;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StatefulStageProcessor;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import io.micrometer.tracing.otel.bridge.OtelCurrentTraceContext;
import io.micrometer.tracing.otel.bridge.OtelPropagator;
import io.micrometer.tracing.otel.bridge.OtelTracer;
import io.micrometer.tracing.propagation.Propagator;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

class TracingObserverTest {

  private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
  private static final String PARENT = "b7ad6b7169203331";

  private final io.opentelemetry.api.trace.Tracer spans =
      SdkTracerProvider.builder()
          .addSpanProcessor(SimpleSpanProcessor.create(SpanExporter.composite()))
          .build()
          .get("test");
  private final Tracer tracer = new OtelTracer(spans, new OtelCurrentTraceContext(), event -> {});
  private final Propagator propagator =
      new OtelPropagator(ContextPropagators.create(W3CTraceContextPropagator.getInstance()), spans);
  private final ObservationRegistry registry = ObservationRegistry.create();
  private final List<String> spanIds = new ArrayList<>();
  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(HamstringAutoConfiguration.class))
          .withBean(ObservationRegistry.class, () -> registry);

  @Test
  void outputsAreChildrenOfTheirRecordsSpan() throws Exception {
    assertChildren(process(StageProcessor.of((record, output) -> sendTwo(output))));
  }

  @Test
  void soAreThoseOfAProcessorWithState() throws Exception {
    assertChildren(process(StatefulStageProcessor.of((record, store, output) -> sendTwo(output))));
  }

  @Test
  void eachRecordOfASinkHasItsSpan() throws Exception {
    var dataSource = new DriverManagerDataSource("jdbc:h2:mem:traced;DB_CLOSE_DELAY=-1");

    process(JdbcSink.ofRecords(dataSource, (record, connection) -> noteSpan()), List.of());

    assertThat(spanIds).hasSize(2).doesNotHaveDuplicates().doesNotContain(PARENT);
  }

  @Test
  void theSpanSurroundsTheSinksObserverAndTheListenersOfItsRecord() throws Exception {
    var dataSource = new DriverManagerDataSource("jdbc:h2:mem:surrounded;DB_CLOSE_DELAY=-1");
    var sink =
        JdbcSink.ofRecords(
            dataSource,
            (record, connection) -> {
              noteSpan();
              TransactionSynchronizationManager.registerSynchronization(
                  new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                      noteSpan();
                    }
                  });
            });

    process(
        sink.withTransactionPerRecord(
            (record, call) -> {
              noteSpan();
              call.run(List.of());
            }),
        List.of());

    assertThat(spanIds).hasSize(6);
    assertThat(spanIds.subList(0, 3)).containsOnly(spanIds.get(0)).doesNotContain(spanIds.get(3));
  }

  @Test
  void theBuildersObserverStaysWithinTheTransaction() throws Exception {
    var dataSource = new DriverManagerDataSource("jdbc:h2:mem:within;DB_CLOSE_DELAY=-1");
    var isWithin = new ArrayList<Boolean>();
    RecordObserver observer =
        (record, call) -> {
          isWithin.add(TransactionSynchronizationManager.isActualTransactionActive());
          call.run(List.of());
        };
    var sink =
        JdbcSink.ofRecords(dataSource, (record, connection) -> {})
            .withTransactionPerRecord(observer);
    sink.init(new StageContext("shop", List.of(), Map.of(), observer));
    sink.prepare();

    sink.process(TestRecord.batchOf("a"), null);

    assertThat(isWithin).containsExactly(false, true);
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void aFailureIsLoggedWithItsTrace(CapturedOutput log) {
    var header = new RecordHeader("traceparent", traceparent(PARENT).getBytes(UTF_8));
    var record = new TestRecord(7, "many", List.of(header));

    assertThatThrownBy(() -> observer().observe(record, headers -> Long.parseLong(record.text())))
        .isInstanceOf(NumberFormatException.class);

    assertThat(log.getAll().lines())
        .anySatisfy(
            line ->
                assertThat(line).contains("offset 7 of orders-0", TRACE, "NumberFormatException"));
  }

  private TracingObserver observer() {
    registry
        .observationConfig()
        .observationHandler(new PropagatingReceiverTracingObservationHandler<>(tracer, propagator));
    return new TracingObserver("shop", registry, tracer, propagator);
  }

  @Test
  void nothingObservesWithoutATracerOrIfItIsSwitchedOff() {
    application.run(
        context ->
            assertThat(context.getBean(RecordObservers.class).forGroup("shop"))
                .isSameAs(RecordObserver.NONE));
    application
        .withBean(Tracer.class, () -> tracer)
        .withPropertyValues("management.observations.enable.hamstring=false")
        .run(context -> assertThat(context).doesNotHaveBean(RecordObservers.class));
  }

  private void sendTwo(RecordOutput output) {
    noteSpan();
    output.send(null, "first");
    output.send(null, "second");
  }

  private void noteSpan() {
    var span = tracer.currentSpan().context();
    assertThat(span.traceId()).isEqualTo(TRACE);
    spanIds.add(span.spanId());
  }

  private void assertChildren(Result<?> result) {
    assertThat(spanIds).hasSize(2).doesNotHaveDuplicates().doesNotContain(PARENT);
    var first = traceparent(spanIds.get(0));
    var second = traceparent(spanIds.get(1));
    assertThat(result.outputs())
        .flatMap(output -> output.headers())
        .map(header -> new String(header.value(), UTF_8))
        .containsExactly(first, first, second, second);
  }

  private Result<?> process(StageProcessor<?> processor) throws Exception {
    return process(processor, List.of("receipts"));
  }

  private <S> Result<S> process(StageProcessor<S> processor, List<String> outputs)
      throws Exception {
    processor.init(new StageContext("shop", outputs, Map.of(), observer()));
    processor.prepare();
    var header = new RecordHeader("traceparent", traceparent(PARENT).getBytes(UTF_8));
    var batch = TestRecord.batchOf(List.of(header), "a", "b");
    var result = processor.processUntilFailure(batch, processor.initialState());
    assertThat(result.failure()).isNull();
    assertThat(tracer.currentSpan()).isNull();
    return result.result();
  }

  private static String traceparent(String span) {
    return "00-" + TRACE + "-" + span + "-01";
  }
}
