package io.hamstring.time;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.hamstring.contract.DurationFormat;
import io.hamstring.contract.records.TimeHeader;
import io.hamstring.contract.settings.SortSettings;
import io.hamstring.contract.settings.SortSettings.Late;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.RejectedRecord;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.internal.DueCall;
import io.hamstring.stage.internal.DueProcessor;
import io.hamstring.stage.internal.DueRecord;
import io.hamstring.stage.internal.LateRecordException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The {@code sort} stage. It buffers the records of a partition, and forwards those before its
 * clock in timestamp order, to the output partition with the same number.
 */
public final class SortProcessor implements StageProcessor<StateSnapshot>, DueProcessor {

  /** A record that is further ahead of the wall clock would occupy the buffer for too long. */
  private static final Duration MAX_AHEAD = Duration.ofHours(1);

  private static final Duration TARGET_BATCH_TIME = Duration.ofMillis(20);

  private final SortSettings settings;
  private final List<String> outputs;
  private final Clock wallClock;
  private volatile boolean ignoresWallClock;

  /** Creates a stage that writes each record to all of the {@code outputs} topics. */
  public SortProcessor(SortSettings settings, List<String> outputs, Clock wallClock) {
    this.settings = settings;
    this.outputs = outputs;
    this.wallClock = wallClock;
  }

  @Override
  public Result<StateSnapshot> process(Batch batch, StateSnapshot state) {
    var buffer = new SortBuffer(state);
    var added = new ArrayList<BufferedRecord>(batch.size());
    var rejected = new ArrayList<RejectedRecord>();
    var timeHeader = new TimeHeader(batch.partition().topic());
    long lateness = settings.lateness().toMillis();
    long latest = ignoresWallClock ? Long.MAX_VALUE : wallClock.millis() + MAX_AHEAD.toMillis();
    // The clock starts at 0, so that a record without a timestamp is always late.
    long clock = Math.max(0, buffer.clock());
    for (var record : batch.records()) {
      // Advance the clock within the batch too, so that batch boundaries do not decide what is
      // late.
      var time = record.header(TimeHeader.NAME);
      if (timeHeader.isValid(time)) {
        clock = Math.max(clock, TimeHeader.time(time) - lateness);
      }
      if (record.timestamp() < clock) {
        buffer.countLate();
        if (settings.late() == Late.FORWARD) {
          added.add(BufferedRecord.of(movedTo(clock, record)));
        } else {
          var reason = lateReason(record, clock);
          rejected.add(new RejectedRecord(record, reason, new LateRecordException(reason)));
        }
      } else if (record.timestamp() > latest) {
        rejected.add(
            new RejectedRecord(
                record,
                "future timestamp: %s is more than %s ahead of the worker's clock; correct the producer's clock"
                    .formatted(
                        Instant.ofEpochMilli(record.timestamp()),
                        DurationFormat.format(MAX_AHEAD))));
      } else {
        added.add(BufferedRecord.of(record));
      }
    }
    buffer.add(added);
    return new Result<>(List.of(), List.of(), rejected, buffer.snapshot());
  }

  private static InputRecord movedTo(long time, InputRecord late) {
    var headers = new ArrayList<>(late.headers());
    headers.add(
        new RecordHeader(TimeHeader.LATE_NAME, Long.toString(late.timestamp()).getBytes(US_ASCII)));
    return new DueRecord(late.partition(), late.offset(), time, late.key(), late.value(), headers);
  }

  private static String lateReason(InputRecord record, long clock) {
    return record.timestamp() < 0
        ? "late: the record has no timestamp"
        : "late: the timestamp %s is before the stage's clock, %s; increase config.lateness to accept such records"
            .formatted(Instant.ofEpochMilli(record.timestamp()), Instant.ofEpochMilli(clock));
  }

  @Override
  public Result<StateSnapshot> processDue(DueCall call, StateSnapshot state) {
    // A full buffer must be able to release records, even if the rest requires a few more chunks.
    var buffer = new SortBuffer(state.limitedTo(Long.MAX_VALUE));
    var released = buffer.release(call);
    var records = new ArrayList<OutputRecord>(released.size() * outputs.size());
    for (var record : released) {
      for (int i = 0; i < outputs.size(); i++) {
        records.add(
            new OutputRecord(
                outputs.get(i),
                record.key(),
                record.value(),
                record.headers(),
                record,
                null,
                i,
                OutputRecord.NO_LOOK_BACK,
                record.timestamp(),
                call.partition().number()));
      }
    }
    return new Result<>(records, List.of(), List.of(), buffer.snapshot());
  }

  @Override
  public Duration lateness() {
    return settings.lateness();
  }

  @Override
  public long bufferedRecords(StateSnapshot state) {
    return new SortBuffer(state).size();
  }

  @Override
  public void ignoreWallClock() {
    ignoresWallClock = true;
  }

  @Override
  public StateSnapshot initialState() {
    return StateSnapshot.EMPTY;
  }

  /** The chunks of a larger batch overlap less, so a release stores fewer records again. */
  @Override
  public Optional<Duration> targetBatchTime() {
    return Optional.of(TARGET_BATCH_TIME);
  }

  @Override
  public boolean isNonBlocking() {
    return true;
  }
}
