package io.hamstring.stage;

import io.hamstring.stage.internal.CallGuard;
import io.hamstring.stage.internal.DueCall;
import io.hamstring.stage.internal.DueProcessor;
import io.hamstring.stage.internal.DueQueue;
import io.hamstring.stage.internal.OutputCheck;
import io.hamstring.stage.internal.StageInitializer;
import io.hamstring.stage.internal.TimerRecord;
import io.hamstring.stage.internal.TimerStore;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Runs a stage in a unit test as a worker does, but without Kafka.
 *
 * <ul>
 *   <li>It processes each batch twice and fails if the results differ, because a worker repeats
 *       batches after a failure.
 *   <li>It fails if an input record disappears without an output, a rule or a reason.
 *   <li>If a batch fails, it finds the failing record and rejects only that one. An unexpected
 *       exception is logged once, to stderr by default.
 *   <li>A state store refuses values that do not fit into a record with Kafka's default settings.
 *   <li>It fails if a worker would refuse an output. If the test passes a {@link StageContext},
 *       these are outputs above 1 MB, and those for other {@link Destinations} than the context's.
 *   <li>It fails if the stage sends a record or changes its state after its call has returned. If
 *       another thread does that after {@code process}, the next use of the driver fails.
 *   <li>Each {@link #input(String) input} has its own offsets and its own state. It fails if a
 *       stateful stage reads several topics without {@link #withStatePerInput}.
 *   <li>It fires timers in time order between the records, and on {@link #advanceTimeTo}. It
 *       refuses records that go back in time, because a stage with timers reads a {@code sort}
 *       stage.
 * </ul>
 *
 * <p>Not thread-safe.
 *
 * @param <S> state of the stage
 */
public final class StageTestDriver<S> {

  /** The output topic of the stage, unless a {@link StageContext} names others. */
  public static final String OUTPUT_TOPIC = "output";

  private static final Partition INPUT = new Partition("input", 0);

  private final Worker<S> worker;
  private final StageProcessor<S> processor;
  private final Partition partition;
  private final List<InputRecord> processed = new ArrayList<>();
  private long nextOffset;

  /** The newest processed timestamp, less the time of the clock at that moment. */
  private long recordTimeAhead = Long.MIN_VALUE;

  /** The event time of a stage with timers. All timers up to this time have fired. */
  private long eventTime;

  private S state;

  /** What the drivers of all input partitions share. */
  private static final class Worker<S> {
    private final Map<Partition, StageTestDriver<S>> inputs = new HashMap<>();
    private final OutputCheck outputCheck;
    private final AtomicReference<String> lostResult = new AtomicReference<>();
    private final CallGuard guard = new CallGuard(lostResult::set);
    private final UnexpectedExceptionLog exceptions = new UnexpectedExceptionLog();
    private final TestTables tables = new TestTables();
    private final Set<String> inputTopics = new LinkedHashSet<>();
    private Duration clock = Duration.ZERO;
    private int changelogLimit = OutputCheck.MAX_RECORD_BYTES;
    private boolean checksRepetition = true;
    private boolean statePerInput;

    Worker(OutputCheck outputCheck) {
      this.outputCheck = outputCheck;
    }

    void requireNoLostResult() {
      if (lostResult.get() != null) {
        throw new AssertionError(lostResult.get());
      }
    }
  }

  private StageTestDriver(Worker<S> worker, StageProcessor<S> processor, Partition partition) {
    this.worker = worker;
    this.processor = processor;
    this.partition = partition;
    state = processor.initialState();
  }

  private static <S> StageTestDriver<S> start(
      StageProcessor<S> processor, StageContext context, OutputCheck outputCheck) {
    var worker = new Worker<S>(outputCheck);
    worker.tables.initialize(tables -> StageInitializer.init(processor, context, tables));
    var driver = new StageTestDriver<>(worker, processor, INPUT);
    driver.worker.inputs.put(INPUT, driver);
    return driver;
  }

  /** Starts a stage without configuration. */
  public static StageTestDriver<Void> of(RecordProcessor processor) {
    return of(processor, Map.of());
  }

  /** Starts a stage with the {@code config} that it gets from the pipeline. */
  public static StageTestDriver<Void> of(RecordProcessor processor, Map<String, Object> config) {
    return ofBatches(StageProcessor.of(processor), config);
  }

  /** Starts a stage with a state store. */
  public static StageTestDriver<StateSnapshot> withState(StatefulRecordProcessor processor) {
    return withState(processor, Map.of());
  }

  /** Starts a stage with a state store and its {@code config}. */
  public static StageTestDriver<StateSnapshot> withState(
      StatefulRecordProcessor processor, Map<String, Object> config) {
    return ofBatches(StatefulStageProcessor.of(processor), config);
  }

  /** Starts a stage with a state store and timers. */
  public static StageTestDriver<StateSnapshot> withTimers(TimerProcessor processor) {
    return withTimers(processor, Map.of());
  }

  /** Starts a stage with a state store, timers and its {@code config}. */
  public static StageTestDriver<StateSnapshot> withTimers(
      TimerProcessor processor, Map<String, Object> config) {
    return ofBatches(StatefulStageProcessor.of(processor), config);
  }

  /** Starts a stage that processes batches. */
  public static <S> StageTestDriver<S> ofBatches(StageProcessor<S> processor) {
    return ofBatches(processor, Map.of());
  }

  /** Starts a stage that processes batches, with its {@code config}. */
  public static <S> StageTestDriver<S> ofBatches(
      StageProcessor<S> processor, Map<String, Object> config) {
    var context = new StageContext("test", List.of(OUTPUT_TOPIC), config);
    return start(processor, context, OutputCheck.ofAnyPipeline());
  }

  /**
   * Starts a stage with its own name, output topics and configuration. {@link StageProcessor#of}
   * and {@link StatefulStageProcessor#of} convert a processor of single records. For a following
   * stage, list its name among the output topics.
   */
  public static <S> StageTestDriver<S> inContext(
      StageProcessor<S> processor, StageContext context) {
    return start(processor, context, OutputCheck.of(context.outputTopics()));
  }

  /** The driver for another input topic of the same stage, with one partition. */
  public StageTestDriver<S> input(String topic) {
    return input(topic, 0);
  }

  /**
   * The driver for another input partition of the same stage. As in a worker, it has its own state.
   * All drivers of a stage share their clock and their settings.
   */
  public StageTestDriver<S> input(String topic, int partitionNumber) {
    return worker.inputs.computeIfAbsent(
        new Partition(topic, partitionNumber),
        added -> new StageTestDriver<>(worker, processor, added));
  }

  /** Lets the stage write to topics that exist in Kafka, but are not among its output topics. */
  public StageTestDriver<S> withExistingTopics(String... topics) {
    worker.outputCheck.allow(List.of(topics));
    return this;
  }

  /**
   * Sets the largest size of an output, for a stage whose topics and producer have another limit.
   */
  public StageTestDriver<S> withOutputLimit(int maxRecordBytes) {
    worker.outputCheck.limitTo(maxRecordBytes);
    return this;
  }

  /** Processes each batch only once, for a stage whose calls to a service the test counts. */
  public StageTestDriver<S> withoutRepetition() {
    worker.checksRepetition = false;
    return this;
  }

  /** Allows a stateful stage to have several input topics, as {@code statePerInput} does. */
  public StageTestDriver<S> withStatePerInput() {
    worker.statePerInput = true;
    return this;
  }

  /** Lets the store take larger values, for a stage whose changelog and producer allow them. */
  public StageTestDriver<S> withChangelogLimit(int maxRecordBytes) {
    worker.changelogLimit = maxRecordBytes;
    return this;
  }

  /**
   * Sets a row of a {@link LookupTable}, for all inputs. A null value deletes the row. Tables start
   * empty, and keep their rows across a {@link #restart}.
   */
  public StageTestDriver<S> putRow(String table, String key, String value) {
    return putBinaryRow(table, bytes(key), bytes(value));
  }

  /** Like {@link #putRow}, for keys and values that are not text. */
  public StageTestDriver<S> putBinaryRow(String table, byte[] key, byte[] value) {
    worker.tables.put(table, key, value);
    return this;
  }

  /** Deletes a row of a {@link LookupTable}, as a tombstone does. */
  public StageTestDriver<S> deleteRow(String table, String key) {
    return putRow(table, key, null);
  }

  /**
   * Creates the next record of the input partition. Key and value may be null. Its timestamp is its
   * offset in milliseconds, plus the time of {@link #advanceClock}. In a stage with timers, it is
   * at least the time that the partition has reached.
   */
  public InputRecord record(String key, String value) {
    return record(key, value, Instant.ofEpochMilli(nextTimestamp()));
  }

  /** Creates the next record with a timestamp, which decides about the expiry of state. */
  public InputRecord record(String key, String value, Instant timestamp) {
    return record(key, value, timestamp, List.of());
  }

  /** Creates the next record with a timestamp and headers. */
  public InputRecord record(
      String key, String value, Instant timestamp, List<RecordHeader> headers) {
    return nextRecord(timestamp.toEpochMilli(), bytes(key), bytes(value), headers, null);
  }

  /**
   * Creates the next record from bytes, for keys and values that are not text. Both may be null.
   */
  public InputRecord binaryRecord(byte[] key, byte[] value) {
    return nextRecord(nextTimestamp(), key, value, List.of(), null);
  }

  /**
   * Creates the next record as a schema registry describes it, with a {@link
   * InputRecord#typeName()}.
   */
  public InputRecord typedRecord(String typeName, String key, String value) {
    return nextRecord(nextTimestamp(), bytes(key), bytes(value), List.of(), typeName);
  }

  /**
   * Creates the next record as a replayed dead letter. Call it on the {@link #input(String) driver}
   * for the dead-letter topic.
   *
   * @param firstTopic its {@link InputRecord#firstTopic()}, or null if that is unknown
   */
  public InputRecord replayedRecord(String firstTopic, String key, String value) {
    long timestamp = nextTimestamp();
    var first = Optional.ofNullable(firstTopic);
    return new Record(
        partition, first, nextOffset++, timestamp, bytes(key), bytes(value), List.of(), null);
  }

  private long nextTimestamp() {
    return Math.max(eventTime, nextOffset + worker.clock.toMillis());
  }

  private InputRecord nextRecord(
      long timestamp, byte[] key, byte[] value, List<RecordHeader> headers, String typeName) {
    var first = Optional.of(partition.topic());
    return new Record(partition, first, nextOffset++, timestamp, key, value, headers, typeName);
  }

  /**
   * Lets time pass, for the worker and for records that are created without a timestamp. The clock
   * stands still otherwise. As in a worker, expired values become invisible, but are removed only
   * later; see {@link #removeExpired}. To fire timers, use {@link #advanceTimeTo}.
   */
  public void advanceClock(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("the clock cannot go back, but time is " + time);
    }
    worker.inputs.values().forEach(input -> input.state = forBatch(input.state));
    worker.clock = worker.clock.plus(time);
  }

  /**
   * Advances the event time of this partition without a record, and returns the outputs of the
   * timers up to and including that time.
   *
   * @throws UndecidedFailureException if a timer fails; a worker would block the partition
   */
  public Result<S> advanceTimeTo(Instant time) throws Exception {
    if (!hasTimers()) {
      throw new IllegalStateException("the stage has no timers; start it with withTimers(...)");
    }
    long until = time.toEpochMilli();
    requireTimeOrder("the time passed to advanceTimeTo", eventTime, until);
    var result = commit(fireTimers(until, forBatch(state)));
    reach(until);
    return result;
  }

  /** The pending timers of this partition, in the order in which they fire. */
  public List<Timer> timers() {
    var timers = new ArrayList<Timer>();
    TimerStore.visit(
        store().snapshot(), timer -> timers.add(new TimerRecord(partition, "", timer)));
    return timers;
  }

  /**
   * Removes the expired values from this partition's store, as a worker does sooner or later. The
   * time is that of the newest processed record, plus what {@link #advanceClock} has added since.
   */
  @SuppressWarnings("unchecked")
  public void removeExpired() {
    var snapshot = store().snapshot();
    long now = recordTimeAhead + worker.clock.toMillis();
    state = (S) snapshot.expiry().removeExpiredAt(snapshot, now);
  }

  /** A copy of the stage's state store, to look at its content. Changing it has no effect. */
  public StateStore store() {
    worker.requireNoLostResult();
    if (state instanceof StateSnapshot snapshot) {
      return snapshot.open();
    }
    throw new IllegalStateException("the stage has no state store; start it with withState(...)");
  }

  /** Processes records without keys as one batch. */
  public Result<S> process(String... values) throws Exception {
    return process(Stream.of(values).map(value -> record(null, value)).toList());
  }

  /**
   * Processes records as one batch. The result includes the outputs of the timers up to the last
   * record's timestamp.
   *
   * @throws ProcessorUnavailableException if the stage throws it; a worker would wait and process
   *     the same records again
   * @throws UndecidedFailureException if the stage throws it; a worker would wait at the record. A
   *     failing timer throws it too.
   * @throws AssertionError if a replay gives another result, a record disappears, a result comes
   *     after its call, or a worker would refuse an output
   */
  public Result<S> process(List<InputRecord> records) throws Exception {
    for (var record : records) {
      if (record instanceof Record created && !created.partition().equals(partition)) {
        throw new IllegalArgumentException(
            "the record %s belongs to %s, not to %s; process it with the driver that created it"
                .formatted(record, created.partition(), partition));
      }
    }
    requireOneInputTopic(records);
    var before = forBatch(state);
    var result =
        commit(hasTimers() ? processWithTimers(records, before) : processPart(records, before));
    processed.addAll(records);
    records.forEach(record -> reach(record.timestamp()));
    return result;
  }

  private Result<S> commit(Result<S> result) {
    worker.requireNoLostResult();
    var outputs = worker.outputCheck.routed(result.outputs());
    state = result.state();
    return new Result<>(outputs, result.recordsWithoutOutput(), result.rejectedRecords(), state);
  }

  private void reach(long time) {
    recordTimeAhead = Math.max(recordTimeAhead, time - worker.clock.toMillis());
    eventTime = hasTimers() ? time : 0;
  }

  private boolean hasTimers() {
    return DueProcessor.of(processor).filter(DueProcessor::firesTimers).isPresent();
  }

  private Result<S> processWithTimers(List<InputRecord> records, S before) throws Exception {
    long time = eventTime;
    for (var record : records) {
      requireTimeOrder("the timestamp of the record " + record, time, record.timestamp());
      time = record.timestamp();
    }
    var all = new Result<>(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), before);
    for (var record : records) {
      all = append(all, fireTimers(record.timestamp(), all.state()));
      all = append(all, processPart(List.of(record), all.state()));
    }
    return append(all, fireTimers(time, all.state()));
  }

  private static void requireTimeOrder(String subject, long reached, long time) {
    if (time < reached) {
      throw new IllegalArgumentException(
          "%s is %s, but the stage has already reached %s; a stage with timers reads a sort stage, so pass records and times in ascending order"
              .formatted(subject, Instant.ofEpochMilli(time), Instant.ofEpochMilli(reached)));
    }
  }

  /** Fires the timers up to and including a time, each in a call of its own. */
  @SuppressWarnings("unchecked")
  private Result<S> fireTimers(long until, S before) throws Exception {
    var call = new DueCall(partition, until, 1, Long.MAX_VALUE, () -> false);
    var start = (S) DueQueue.at((StateSnapshot) before, until);
    var all = new Result<>(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), start);
    while (DueQueue.earliest((StateSnapshot) all.state()) < until) {
      var snapshot = (StateSnapshot) all.state();
      var result = fireFirstTimer(call, snapshot);
      if (worker.checksRepetition) {
        requireSameResult("timer", result, fireFirstTimer(call, snapshot));
      }
      all = append(all, (Result<S>) result);
    }
    return all;
  }

  private Result<StateSnapshot> fireFirstTimer(DueCall call, StateSnapshot before)
      throws Exception {
    var stage = DueProcessor.of(processor).orElseThrow();
    var none = new Batch(partition, List.of());
    try {
      return call(none, () -> new PartialResult<>(stage.processDue(call, before), 0, null))
          .result();
    } catch (ProcessorUnavailableException | InterruptedException unavailable) {
      throw unavailable;
    } catch (Exception failure) {
      throw new UndecidedFailureException(
          "the %s failed, so a worker would block the partition: %s"
              .formatted(TimerStore.first(before).orElseThrow(), failure),
          failure);
    }
  }

  /** Adds to the modifiable lists of {@code all}. */
  private Result<S> append(Result<S> all, Result<S> more) {
    all.outputs().addAll(more.outputs());
    all.recordsWithoutOutput().addAll(more.recordsWithoutOutput());
    all.rejectedRecords().addAll(more.rejectedRecords());
    return new Result<>(
        all.outputs(), all.recordsWithoutOutput(), all.rejectedRecords(), more.state());
  }

  private void requireOneInputTopic(List<InputRecord> records) {
    if (worker.statePerInput || (processor.initialState() == null && processor.lookBack() == 0)) {
      return;
    }
    records.forEach(record -> record.firstTopic().ifPresent(worker.inputTopics::add));
    if (worker.inputTopics.size() > 1) {
      throw new AssertionError(
          "the stateful stage reads the topics %s, which do not share their state, so a worker would refuse to start; merge them upstream in a stage of type repartition. If separate state is intended, set statePerInput for the stage and call withStatePerInput()"
              .formatted(String.join(", ", worker.inputTopics)));
    }
  }

  /**
   * Moves the partition to another worker. A state store is restored from its changelog. Any other
   * state is lost, and the new worker rebuilds it from the last {@link StageProcessor#lookBack()}
   * records.
   */
  @SuppressWarnings("unchecked")
  public void restart() throws Exception {
    worker.requireNoLostResult();
    if (state instanceof StateSnapshot snapshot) {
      var changelog = new ArrayList<StateSnapshot.Change>();
      snapshot.changesSince(StateSnapshot.EMPTY, changelog::add);
      state = (S) StateSnapshot.fromChangelog(changelog);
      return;
    }
    state = processor.initialState();
    int size = Math.min(processor.lookBack(), processed.size());
    if (size > 0) {
      var replayed = processed.subList(processed.size() - size, processed.size());
      state = processPart(replayed, state).state();
    }
  }

  @SuppressWarnings("unchecked")
  private S forBatch(S before) {
    return before instanceof StateSnapshot snapshot
        ? (S) snapshot.at(worker.clock.toNanos()).withRecordLimit(worker.changelogLimit)
        : before;
  }

  private Result<S> processPart(List<InputRecord> records, S before) throws Exception {
    var batch = new Batch(partition, records);
    PartialResult<S> partial;
    try {
      partial = call(batch, () -> processor.processUntilFailure(batch, before));
    } catch (ProcessorUnavailableException
        | UndecidedFailureException
        | InterruptedException unavailable) {
      throw unavailable;
    } catch (Exception failure) {
      return withoutFailingRecord(records, before, failure);
    }
    var result = partial.checkedFor(batch).result();
    int done = partial.records();
    if (done > 0) {
      check(new Batch(partition, records.subList(0, done)), before, result);
    }
    var failure = partial.failure();
    if (failure == null) {
      return result;
    }
    if (failure instanceof ProcessorUnavailableException
        || failure instanceof UndecidedFailureException
        || failure instanceof InterruptedException) {
      throw failure;
    }
    int end = done + partial.failedRecords();
    result =
        joined(result, withoutFailingRecord(records.subList(done, end), result.state(), failure));
    var rest = records.subList(end, records.size());
    return rest.isEmpty() ? result : joined(result, inHalves(rest, result.state()));
  }

  private <T> PartialResult<T> call(Batch batch, Callable<PartialResult<T>> code) throws Exception {
    return worker.guard.run(batch, () -> false, code);
  }

  private void check(Batch batch, S before, Result<S> result) throws Exception {
    requireAllRecords(List.copyOf(batch.records()), result);
    if (!worker.checksRepetition) {
      return;
    }
    var repeated =
        call(
            batch, () -> new PartialResult<>(processor.process(batch, before), batch.size(), null));
    requireSameResult("batch", result, repeated.result());
  }

  private void requireSameResult(String subject, Result<?> result, Result<?> repeated) {
    worker.requireNoLostResult();
    var first = describe(result);
    var second = describe(repeated);
    if (!first.equals(second)) {
      throw new AssertionError(
          "processing the same %s again gives another result; first: %s, then: %s. If the stage reads a clock or generates random values, use record.timestamp() or record.uniqueId() instead, or disable this check with withoutRepetition()"
              .formatted(subject, first, second));
    }
  }

  private Result<S> withoutFailingRecord(List<InputRecord> records, S before, Exception failure)
      throws Exception {
    if (records.size() == 1) {
      boolean hasReason =
          failure instanceof RecordRejectedException || failure instanceof RecordConflictException;
      if (!hasReason) {
        worker.exceptions.log(records.get(0), failure);
      }
      var reason = hasReason ? failure.getMessage() : failure.toString();
      return new Result.Builder().reject(records.get(0), reason).build(before);
    }
    return inHalves(records, before);
  }

  private Result<S> inHalves(List<InputRecord> records, S before) throws Exception {
    if (records.size() == 1) {
      return processPart(records, before);
    }
    int half = records.size() / 2;
    var first = processPart(records.subList(0, half), before);
    var second = processPart(records.subList(half, records.size()), first.state());
    return joined(first, second);
  }

  private Result<S> joined(Result<S> first, Result<S> second) {
    return new Result<>(
        joined(first.outputs(), second.outputs()),
        joined(first.recordsWithoutOutput(), second.recordsWithoutOutput()),
        joined(first.rejectedRecords(), second.rejectedRecords()),
        second.state());
  }

  private static <T> List<T> joined(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static void requireAllRecords(List<InputRecord> records, Result<?> result) {
    var missing = new LinkedHashSet<>(records);
    result.outputs().forEach(output -> output.sources().forEach(missing::remove));
    result.recordsWithoutOutput().forEach(dropped -> missing.remove(dropped.record()));
    result.rejectedRecords().forEach(rejected -> missing.remove(rejected.record()));
    if (!missing.isEmpty()) {
      throw new AssertionError(
          "the result does not mention the record "
              + missing.iterator().next()
              + "; make it the source of an output, or call withoutOutput or reject");
    }
  }

  private static List<String> describe(Result<?> result) {
    var all = new ArrayList<String>();
    for (var output : result.outputs()) {
      all.add(
          "%s to %s at %d: %s = %s"
              .formatted(
                  output.sources(),
                  output.topic(),
                  output.timestamp(),
                  text(output.key()),
                  text(output.value())));
    }
    result.recordsWithoutOutput().forEach(dropped -> all.add(dropped.toString()));
    result.rejectedRecords().forEach(rejected -> all.add(rejected.toString()));
    if (result.state() instanceof StateSnapshot snapshot) {
      all.add("state with checksum " + snapshot.totals().checksum());
    }
    return all;
  }

  private static byte[] bytes(String text) {
    return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
  }

  private static String text(byte[] bytes) {
    return bytes == null ? "null" : new String(bytes, StandardCharsets.UTF_8);
  }

  private record Record(
      Partition partition,
      Optional<String> firstTopic,
      long offset,
      long timestamp,
      byte[] key,
      byte[] value,
      List<RecordHeader> headers,
      String typeName)
      implements InputRecord {

    @Override
    public String toString() {
      return offset + " (" + StageTestDriver.text(value) + ")";
    }
  }
}
