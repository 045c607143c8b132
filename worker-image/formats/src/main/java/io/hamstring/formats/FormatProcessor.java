package io.hamstring.formats;

import io.hamstring.contract.settings.FormatSettings;
import io.hamstring.formats.runtime.LargeRecords;
import io.hamstring.formats.runtime.SchemaCache;
import io.hamstring.formats.schema.MismatchException;
import io.hamstring.stage.Batch;
import io.hamstring.stage.DeliveryGap;
import io.hamstring.stage.Destinations;
import io.hamstring.stage.InputLog;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.OffsetStoringProcessor;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.UndecidedFailureException;
import io.hamstring.stage.internal.DueProcessor;
import io.hamstring.stage.internal.StageInitializer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Runs a stage on the JSON of its records, and encodes its outputs. A call ends before the first
 * record that cannot be decoded, so the stage only gets consecutive records.
 *
 * @param <S> state of the stage
 */
public class FormatProcessor<S>
    implements StageProcessor<S>, StageInitializer.Adapter, DueProcessor.Wrapper {

  /**
   * The JSON size in bytes after which no more records are added to a call of the stage. It is
   * limited here because the worker's memory budget does not count decoded JSON.
   */
  private static final int CALL_BYTES = 1 << 20;

  private final StageProcessor<S> stage;
  private final FormatSettings settings;
  private final Destinations destinations;
  private final SchemaCache schemas;
  private final FormatWarnings warnings = new FormatWarnings();
  private final LargeRecords large = new LargeRecords(Runtime.getRuntime().maxMemory());
  private final InputDecoder decoder;
  private volatile OutputEncoder encoder;

  /**
   * The maximum number of records to decode per call of the stage, by partition. A limit is set
   * when the stage processes only the first records of a batch. For example, a sidecar does that if
   * many records have the same key. Without the limit, the remaining records would be decoded again
   * for each call.
   */
  private final Map<Partition, Integer> limits = new ConcurrentHashMap<>();

  private FormatProcessor(
      StageProcessor<S> stage, FormatSettings settings, List<String> outputs, SchemaCache schemas) {
    this.stage = stage;
    this.settings = settings;
    this.destinations = Destinations.of(outputs);
    this.schemas = schemas;
    decoder = new InputDecoder(settings, schemas, large, warnings);
  }

  /** Wraps a stage. Closing the result closes the stage and the cache. */
  public static StageProcessor<?> around(
      StageProcessor<?> stage,
      FormatSettings settings,
      List<String> outputTopics,
      SchemaCache schemas) {
    return stage instanceof OffsetStoringProcessor storing
        ? new OffsetStoring(storing, settings, outputTopics, schemas)
        : new FormatProcessor<>(stage, settings, outputTopics, schemas);
  }

  /** Warnings about the schemas and keys seen by this worker that can make the results wrong. */
  public List<String> warnings() {
    return warnings.all();
  }

  @Override
  public PartialResult<S> processUntilStopped(Batch batch, S state, BooleanSupplier shouldStop)
      throws Exception {
    var outputs = encoder();
    var records = new ArrayList<InputRecord>();
    var turn = LargeRecords.Turn.FREE;
    try {
      try {
        int largeBytes = decodeSmallRecords(batch, records);
        if (records.isEmpty()) {
          // The first record is large, and its decoded JSON was discarded so that it uses no memory
          // while this thread waits. Wait for a permit to process a large record, then decode the
          // record again.
          turn = large.toProcess(largeBytes);
          records.add(decoder.decode(batch.records().getFirst()));
        }
      } catch (RecordRejectedException
          | ProcessorUnavailableException
          | UndecidedFailureException undecodable) {
        if (records.isEmpty()) {
          return new PartialResult<>(new Result.Builder().build(state), 0, undecodable);
        }
      }
      return call(part(batch, records), state, shouldStop, outputs);
    } finally {
      turn.end();
    }
  }

  /**
   * Decodes the first records of the batch into {@code records}, for one call of the stage. If it
   * stops at a large record, returns that record's JSON size, and otherwise 0.
   */
  private int decodeSmallRecords(Batch batch, List<InputRecord> records)
      throws ProcessorUnavailableException, UndecidedFailureException, InterruptedException {
    int limit = Math.min(batch.size(), limits.getOrDefault(batch.partition(), batch.size()));
    for (long bytes = 0; records.size() < limit && bytes < CALL_BYTES; ) {
      var record = decoder.decode(batch.records().get(records.size()));
      if (record.jsonBytes() > LargeRecords.JSON_BYTES) {
        return record.jsonBytes();
      }
      records.add(record);
      bytes += DecodedRecord.length(record.decodedKey()) + DecodedRecord.length(record.value());
    }
    return 0;
  }

  private PartialResult<S> call(
      Batch decoded, S state, BooleanSupplier shouldStop, OutputEncoder outputs) throws Exception {
    var partial = stage.processUntilStopped(decoded, state, shouldStop);
    if (partial.failure() != null || partial.records() < 1 || partial.records() > decoded.size()) {
      partial.checkedFor(decoded);
    }
    if (partial.failure() == null && partial.records() < decoded.size()) {
      limits.put(decoded.partition(), 2 * partial.records());
    } else {
      limits.computeIfPresent(
          decoded.partition(), (_, limit) -> decoded.size() < limit ? null : 2 * limit);
    }
    try {
      return new PartialResult<>(
          outputs.encode(partial.result()),
          partial.records(),
          partial.failure(),
          partial.failedRecords());
    } catch (MismatchException mismatch) {
      // An output does not match its schema. Fail all records of this call, because the stage
      // returns only its final state, not the state before that output. The worker then isolates
      // the record that caused the mismatch.
      return new PartialResult<>(
          new Result.Builder().build(state), 0, mismatch, Math.max(1, partial.records()));
    }
  }

  private static Batch part(Batch batch, List<? extends InputRecord> records) {
    return new Batch(
        batch.partition(), records, batch.topicId(), batch.position(), batch.mayReject());
  }

  private OutputEncoder encoder() throws ProcessorUnavailableException, InterruptedException {
    if (encoder == null) {
      encoder = new OutputEncoder(settings, destinations, schemas, large, warnings);
    }
    return encoder;
  }

  @Override
  public Result<S> process(Batch batch, S state) throws Exception {
    var all = new Result<>(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), state);
    for (int done = 0; done < batch.size(); ) {
      var rest = part(batch, batch.records().subList(done, batch.size()));
      var partial = processUntilStopped(rest, all.state(), () -> false);
      if (partial.failure() != null) {
        throw partial.failure();
      }
      var more = partial.result();
      all.outputs().addAll(more.outputs());
      all.recordsWithoutOutput().addAll(more.recordsWithoutOutput());
      all.rejectedRecords().addAll(more.rejectedRecords());
      all =
          new Result<>(
              all.outputs(), all.recordsWithoutOutput(), all.rejectedRecords(), more.state());
      done += partial.records();
    }
    return all;
  }

  @Override
  public Optional<DueProcessor> dueProcessor() {
    return DueProcessor.of(stage).map(due -> new TimerFormats(due, decoder, this::encoder));
  }

  /**
   * Loads the output schemas. Input schemas are loaded on demand, so a registry outage blocks only
   * partitions with an unknown schema.
   */
  @Override
  public void prepare() throws ProcessorUnavailableException, InterruptedException {
    encoder();
    stage.prepare();
  }

  @Override
  public void init(StageContext context) {
    init(context, LookupTables.NONE);
  }

  @Override
  public void init(StageContext context, LookupTables tables) {
    stage.init(context, tables);
  }

  @Override
  public S initialState() {
    return stage.initialState();
  }

  @Override
  public int lookBack() {
    return stage.lookBack();
  }

  @Override
  public boolean writesOutsideKafka() {
    return stage.writesOutsideKafka();
  }

  /** Always false, because a call may wait for the registry. */
  @Override
  public boolean isNonBlocking() {
    return false;
  }

  @Override
  public Optional<Integer> batchSize() {
    return stage.batchSize();
  }

  @Override
  public Optional<Duration> targetBatchTime() {
    return stage.targetBatchTime();
  }

  @Override
  public Optional<Duration> batchTimeout() {
    return stage.batchTimeout();
  }

  @Override
  public Optional<String> unreadyReason() {
    return stage.unreadyReason();
  }

  @Override
  public void close() {
    try (schemas) {
      stage.close();
    }
  }

  private static final class OffsetStoring extends FormatProcessor<Void>
      implements OffsetStoringProcessor {

    private final OffsetStoringProcessor storing;

    OffsetStoring(
        OffsetStoringProcessor stage,
        FormatSettings settings,
        List<String> outputs,
        SchemaCache schemas) {
      super(stage, settings, outputs, schemas);
      storing = stage;
    }

    @Override
    public Optional<String> findLostDeliveries(List<InputPosition> positions)
        throws ProcessorUnavailableException {
      return storing.findLostDeliveries(positions);
    }

    @Override
    public List<DeliveryGap> findGaps(List<InputPosition> positions)
        throws ProcessorUnavailableException {
      return storing.findGaps(positions);
    }

    @Override
    public Optional<String> findTruncatedLogs(
        List<InputPosition> positions, Supplier<Map<Partition, Long>> highWatermarks)
        throws ProcessorUnavailableException {
      return storing.findTruncatedLogs(positions, highWatermarks);
    }

    @Override
    public void useInputLog(InputLog log) {
      storing.useInputLog(log);
    }
  }
}
