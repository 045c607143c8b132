package io.hamstring.bench.candidate;

import io.hamstring.bench.workload.Work;
import io.hamstring.contract.report.WorkerReport.WorkerState;
import io.hamstring.kafka.ExactlyOnceProcessor;
import io.hamstring.kafka.ExactlyOnceProcessor.Builder;
import io.hamstring.stage.Batch;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/**
 * A candidate that runs Hamstring through the public API of its library, with the same group
 * protocol as a worker pod.
 */
public record LibraryCandidate(String name, Starter starter) implements Candidate {

  public static final String DEFAULT = "default";
  public static final String TWO_THREADS = "threads2";
  public static final String PARALLEL = "parallel";
  public static final String CORE = "core";
  public static final String MALFORMED = "malformed";
  public static final String CLEAN = "clean";

  /** The name prefix of candidates that commit every 10 ms. */
  public static final String FAST = "10ms-";

  /** Starts a processor from a builder whose topics are already set. */
  public interface Starter {
    ExactlyOnceProcessor start(Builder builder, CopyTask task) throws IOException;
  }

  /** A {@link RecordProcessor} with default settings. */
  public static Candidate mapping(UnaryOperator<byte[]> function) {
    return new LibraryCandidate(DEFAULT, (builder, _) -> builder.start(processor(function)));
  }

  /** A {@link RecordProcessor} with another commit interval. */
  public static Candidate mapping(String name, Duration interval, UnaryOperator<byte[]> function) {
    return new LibraryCandidate(
        name, (builder, _) -> builder.commitInterval(interval).start(processor(function)));
  }

  /** A {@link RecordProcessor} that processes up to {@code records} records at the same time. */
  public static Candidate parallel(UnaryOperator<byte[]> function, int records) {
    return new LibraryCandidate(
        PARALLEL, (builder, _) -> builder.parallelRecords(records).start(processor(function)));
  }

  /**
   * A {@link RecordProcessor} that dead-letters malformed records, with the same settings as a
   * project from {@code hamstring new}.
   */
  public static Candidate rejecting(String name, UnaryOperator<byte[]> function) {
    return new LibraryCandidate(
        name,
        (builder, task) ->
            builder
                .deadLetterTopic(task.deadLetterTopic())
                .rejectDataErrors()
                .start(processor(function)));
  }

  /** A stage that makes one slow call per large batch, such as a bulk request. */
  public static Candidate bulk() {
    return new LibraryCandidate(
        DEFAULT, (builder, task) -> builder.startBatches(new BulkTransform(task.outputTopic())));
  }

  /** Counts the records of each key in the state store, with default settings. */
  public static Candidate counting() {
    return counting((_, count) -> count);
  }

  /**
   * Counts the records of each key, and computes the output from the record's value and the count.
   */
  public static LibraryCandidate counting(BinaryOperator<byte[]> result) {
    return new LibraryCandidate(
        DEFAULT,
        (builder, _) ->
            builder.startWithState(
                (record, store, output) -> {
                  var count = Work.increment(store.get(record.key()));
                  store.put(record.key(), count);
                  output.send(record.key(), result.apply(record.value(), count));
                }));
  }

  /** A processor that runs on the poll loop's thread, which user stages must not do. */
  public static Candidate nonBlocking() {
    return new LibraryCandidate(
        CORE,
        (builder, task) -> builder.startBatches(new NonBlockingTransform(task.outputTopic())));
  }

  private static RecordProcessor processor(UnaryOperator<byte[]> function) {
    return (record, output) -> output.send(record.key(), function.apply(record.value()));
  }

  public Candidate withTwoThreads() {
    return new LibraryCandidate(
        TWO_THREADS, (builder, task) -> starter.start(builder.threads(2), task));
  }

  @Override
  public boolean writesDeadLetters() {
    return name.equals(MALFORMED) || name.equals(CLEAN);
  }

  @Override
  public RunningTask start(CopyTask task) throws IOException {
    var builder =
        ExactlyOnceProcessor.builder(task.bootstrapServers(), task.group())
            .from(task.inputTopic())
            .to(task.outputTopic())
            .consumerProtocol()
            .stateFolder(task.folder());
    var processor = starter.start(builder, task);
    return () -> {
      processor.close();
      if (processor.report().state() != WorkerState.STOPPED) {
        throw new IllegalStateException(
            "it failed or does not stop", processor.failure().orElse(null));
      }
    };
  }

  private record BulkTransform(String topic) implements StageProcessor<Void> {

    private static final int BATCH_SIZE = 1_000;
    private static final Duration CALL = Duration.ofMillis(25);

    @Override
    public Optional<Integer> batchSize() {
      return Optional.of(BATCH_SIZE);
    }

    @Override
    public Result<Void> process(Batch batch, Void state) throws InterruptedException {
      Thread.sleep(CALL.toMillis());
      return new NonBlockingTransform(topic).process(batch, state);
    }
  }

  private record NonBlockingTransform(String topic) implements StageProcessor<Void> {

    @Override
    public boolean isNonBlocking() {
      return true;
    }

    @Override
    public Result<Void> process(Batch batch, Void state) {
      var result = new Result.Builder();
      for (var record : batch.records()) {
        result.output(
            topic, record.key(), Work.transform(record.value()), record.headers(), record);
      }
      return result.build();
    }
  }
}
