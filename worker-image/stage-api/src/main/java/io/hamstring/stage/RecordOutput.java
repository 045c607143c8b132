package io.hamstring.stage;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Takes what a {@link RecordProcessor} makes of a record. Not thread-safe. */
public final class RecordOutput {

  private final List<String> topics;
  private final InputRecord source;
  private final Result.Builder result;
  private boolean used;
  private boolean rejected;

  private RecordOutput(List<String> topics, InputRecord source, Result.Builder result) {
    this.topics = topics;
    this.source = source;
    this.result = result;
  }

  /** Writes a record to each output topic of the stage. */
  public void send(byte[] key, byte[] value) {
    if (topics.isEmpty()) {
      throw new IllegalStateException(
          "the stage has no output topic; set outputs.topics in the pipeline");
    }
    topics.forEach(topic -> send(topic, key, value));
  }

  /** Writes a record with a UTF-8 text to each output topic of the stage. */
  public void send(byte[] key, String value) {
    send(key, value.getBytes(StandardCharsets.UTF_8));
  }

  /** Writes a record to one topic. */
  public void send(String topic, byte[] key, byte[] value) {
    used = true;
    result.output(topic, key, value, source);
  }

  /** Sends the input record to the dead-letter topic, because it can never be processed. */
  public void reject(String reason) {
    used = true;
    rejected = true;
    result.reject(source, reason);
  }

  boolean isRejected() {
    return rejected;
  }

  static Result<Void> processEach(Batch batch, List<String> outputTopics, RecordProcessor processor)
      throws Exception {
    var result = new Result.Builder();
    for (var record : batch.records()) {
      var output = new RecordOutput(outputTopics, record, result);
      processor.process(record, output);
      if (!output.used) {
        result.withoutOutput(record, RecordOutcome.FILTERED, "no output");
      }
    }
    return result.build();
  }

  /** Processes a batch record by record. */
  static final class BatchProcessor implements StageProcessor<Void> {

    private final RecordProcessor processor;
    private List<String> outputTopics = List.of();

    BatchProcessor(RecordProcessor processor) {
      this.processor = processor;
    }

    @Override
    public void init(StageContext context) {
      outputTopics = context.outputTopics();
      processor.init(context);
    }

    @Override
    public Result<Void> process(Batch batch, Void state) throws Exception {
      return processEach(batch, outputTopics, processor);
    }

    @Override
    public void close() {
      processor.close();
    }
  }
}
