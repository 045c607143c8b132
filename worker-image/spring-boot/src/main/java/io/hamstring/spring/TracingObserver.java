package io.hamstring.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.jdbc.transaction.TransactionProvider;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordHeader;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.propagation.Propagator;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates one observation per record. Its span continues the input's trace, and is propagated to
 * the outputs as their parent. The keys follow OpenTelemetry's messaging conventions.
 */
record TracingObserver(
    String group, ObservationRegistry registry, Tracer tracer, Propagator propagator)
    implements TransactionProvider.Tracing {

  private static final Logger LOG = LoggerFactory.getLogger(TracingObserver.class);

  @Override
  public void observe(InputRecord record, Call call) throws Exception {
    var topic = record.partition().topic();
    Observation.createNotStarted("hamstring.process", () -> contextOf(record), registry)
        .contextualName("process " + topic)
        .lowCardinalityKeyValue("messaging.system", "kafka")
        .lowCardinalityKeyValue("messaging.operation.type", "process")
        .lowCardinalityKeyValue("messaging.destination.name", topic)
        .lowCardinalityKeyValue("messaging.consumer.group.name", group)
        .highCardinalityKeyValue(
            "messaging.destination.partition.id", String.valueOf(record.partition().number()))
        .highCardinalityKeyValue("messaging.kafka.offset", String.valueOf(record.offset()))
        .observeChecked(() -> run(record, call));
  }

  /**
   * Runs the call, and logs a failure with its trace ID. The worker reports the failure later on
   * another thread, where the trace is unknown.
   */
  private void run(InputRecord record, Call call) throws Exception {
    try {
      call.run(traceHeaders());
    } catch (Exception failure) {
      var span = tracer.currentSpan();
      if (span != null && !(failure instanceof InterruptedException)) {
        LOG.warn(
            "the record at offset {} of {} failed in trace {}: {}",
            record.offset(),
            record.partition(),
            span.context().traceId(),
            failure.getClass().getName());
      }
      throw failure;
    }
  }

  private static ReceiverContext<InputRecord> contextOf(InputRecord record) {
    var context = new ReceiverContext<InputRecord>(TracingObserver::headerText, Kind.CONSUMER);
    context.setCarrier(record);
    return context;
  }

  private static String headerText(InputRecord record, String name) {
    var value = record.header(name);
    return value == null ? null : new String(value, UTF_8);
  }

  private List<RecordHeader> traceHeaders() {
    var headers = new ArrayList<RecordHeader>();
    var span = tracer.currentSpan();
    if (span != null) {
      propagator.inject(
          span.context(),
          headers,
          (carrier, name, value) -> carrier.add(new RecordHeader(name, value.getBytes(UTF_8))));
    }
    return headers;
  }
}
