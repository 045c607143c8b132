package io.hamstring.stage;

import io.hamstring.stage.internal.OutputArrays;
import io.hamstring.stage.internal.StageCall;
import io.hamstring.stage.internal.StageInitializer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Takes what a {@link RecordProcessor} makes of a record. Not thread-safe. Use it before the call
 * returns: a send that is too late is logged as an error, and throws {@link IllegalStateException}
 * unless another call runs on its thread.
 *
 * <p>Headers, timestamp and partition apply to the next {@code send}, as in {@code
 * output.header("type", "invoice").send(key, value)}. Each output gets the {@link TraceHeaders} of
 * the input record. A null value is a tombstone. A stage may reuse the arrays that it passes.
 */
public final class RecordOutput {

  private final List<String> topics;
  private final InputRecord source;
  private final Result.Builder result;
  private boolean used;
  private boolean rejected;
  private List<RecordHeader> headers = List.of();
  private List<RecordHeader> traceHeaders = List.of();
  private Instant timestamp;
  private int partition = OutputRecord.ANY_PARTITION;

  private RecordOutput(List<String> topics, InputRecord source, Result.Builder result) {
    this.topics = topics;
    this.source = source;
    this.result = result;
  }

  /** Sets a header of the next record. It replaces others of this name. */
  public RecordOutput header(String name, byte[] value) {
    return setHeader(name, OutputArrays.copy(value, source));
  }

  private RecordOutput setHeader(String name, byte[] value) {
    headers = new ArrayList<>(headers);
    headers.removeIf(header -> header.name().equals(name));
    headers.add(new RecordHeader(name, value));
    return this;
  }

  /** Sets a header of the next record to a UTF-8 text. */
  public RecordOutput header(String name, String value) {
    return setHeader(name, utf8(value));
  }

  /** Adds headers to the next record, for example {@link InputRecord#headers()}. */
  public RecordOutput headers(List<RecordHeader> more) {
    headers = new ArrayList<>(headers);
    headers.addAll(OutputArrays.copy(more, source));
    return this;
  }

  /** Sets the timestamp of the next record. The default is that of the input record. */
  public RecordOutput timestamp(Instant time) {
    timestamp = time;
    return this;
  }

  /** Sets the partition of the next record. By default its key decides. */
  public RecordOutput partition(int number) {
    partition = number;
    return this;
  }

  /** Writes a record to each output topic of the stage. */
  public void send(byte[] key, byte[] value) {
    sendToAll(OutputArrays.copy(key, source), OutputArrays.copy(value, source));
  }

  private void sendToAll(byte[] key, byte[] value) {
    if (topics.isEmpty()) {
      throw new NoOutputTopicException();
    }
    for (int i = 0; i < topics.size(); i++) {
      write(topics.get(i), key, value);
    }
    sent();
  }

  /** Writes a record with a UTF-8 text to each output topic of the stage. */
  public void send(byte[] key, String value) {
    sendToAll(OutputArrays.copy(key, source), utf8(value));
  }

  /** Writes a record to one topic or following stage, see {@link Destinations}. */
  public void send(String topic, byte[] key, byte[] value) {
    write(topic, OutputArrays.copy(key, source), OutputArrays.copy(value, source));
    sent();
  }

  /** Writes a record with a UTF-8 text to one topic or following stage. */
  public void sendText(String topic, byte[] key, String value) {
    write(topic, OutputArrays.copy(key, source), utf8(value));
    sent();
  }

  private void write(String topic, byte[] key, byte[] value) {
    if (!result.accepts(StageCall.SEND, source)) {
      return;
    }
    var traced = TraceHeaders.addMissing(traceHeaders, headers);
    result.outputWithoutCopy(topic, key, value, TraceHeaders.passOn(source, traced), source);
    if (timestamp != null) {
      result.timestamp(timestamp.toEpochMilli());
    }
    if (partition != OutputRecord.ANY_PARTITION) {
      result.partition(partition);
    }
  }

  private void sent() {
    used = true;
    headers = List.of();
    timestamp = null;
    partition = OutputRecord.ANY_PARTITION;
  }

  private static byte[] utf8(String text) {
    return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Sends the input record to the dead-letter topic, because it can never be processed. Its outputs
   * and state changes are discarded, including those made after this call.
   */
  public void reject(String reason) {
    if (!result.accepts(StageCall.REJECT, source)) {
      return;
    }
    used = true;
    rejected = true;
    result.reject(source, reason);
  }

  boolean isRejected() {
    return rejected;
  }

  /** Processes the input record under the observer, whose trace headers the outputs then get. */
  void process(RecordObserver observer, RecordProcessor processor) throws Exception {
    if (observer == RecordObserver.NONE) {
      processor.process(source, this);
      return;
    }
    observer.observe(
        source,
        observed -> {
          traceHeaders = observed;
          processor.process(source, this);
        });
  }

  static PartialResult<Void> processEach(
      Batch batch,
      List<String> outputTopics,
      BooleanSupplier shouldStop,
      RecordProcessor processor) {
    var result = new Result.Builder();
    int processed = 0;
    for (var record : batch.records()) {
      var output = new RecordOutput(outputTopics, record, result);
      try {
        processor.process(record, output);
      } catch (RecordRejectedException rejection) {
        result.discard(record);
        result.reject(record, rejection.getMessage());
        output.used = true;
      } catch (Exception failure) {
        result.discard(record);
        return new PartialResult<>(result.build(), processed, failure);
      }
      processed++;
      if (!output.used) {
        result.withoutOutput(record, RecordOutcome.FILTERED, "no output");
      }
      if (shouldStop.getAsBoolean()) {
        break;
      }
    }
    return new PartialResult<>(result.build(), processed, null);
  }

  /** Processes a batch record by record. */
  static final class BatchProcessor implements StageProcessor<Void>, StageInitializer.Adapter {

    private final RecordProcessor processor;
    private List<String> outputTopics = List.of();
    private RecordObserver observer = RecordObserver.NONE;

    BatchProcessor(RecordProcessor processor) {
      this.processor = processor;
    }

    @Override
    public void init(StageContext context) {
      init(context, LookupTables.NONE);
    }

    @Override
    public void init(StageContext context, LookupTables tables) {
      outputTopics = context.outputTopics();
      observer = context.observer();
      StageInitializer.init(processor, context, tables);
    }

    @Override
    public Result<Void> process(Batch batch, Void state) throws Exception {
      return processUntilFailure(batch, state).orThrow();
    }

    @Override
    public PartialResult<Void> processUntilFailure(Batch batch, Void state) {
      return processUntilStopped(batch, state, () -> false);
    }

    @Override
    public PartialResult<Void> processUntilStopped(
        Batch batch, Void state, BooleanSupplier shouldStop) {
      return processEach(batch, outputTopics, shouldStop, this::processRecord);
    }

    private void processRecord(InputRecord record, RecordOutput output) throws Exception {
      output.process(observer, processor);
    }

    @Override
    public void close() {
      processor.close();
    }
  }
}
