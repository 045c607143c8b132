package io.hamstring.time;

import static io.hamstring.time.TestRecord.show;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.SortSettings;
import io.hamstring.contract.settings.SortSettings.Late;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.RejectedRecord;
import io.hamstring.stage.Result;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.StateSnapshot.Change;
import io.hamstring.stage.internal.DueCall;
import io.hamstring.stage.internal.DueQueue;
import io.hamstring.support.TestStageSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Calls a {@code sort} stage for one partition, and keeps its outputs and its changelog. */
final class SortRun {

  static final Partition PARTITION = new Partition("in", 3);
  static final int MAX_RECORD_BYTES = 1 << 20;

  final SortProcessor stage;
  final List<OutputRecord> outputs = new ArrayList<>();
  final List<RejectedRecord> rejected = new ArrayList<>();
  final List<Change> changelog = new ArrayList<>();
  StateSnapshot state = StateSnapshot.EMPTY;
  long clock = DueQueue.NO_TIME;
  long lateRecords;

  SortRun(long lateness, Late late) {
    var settings = new SortSettings(Duration.ofMillis(lateness), late);
    stage = new SortProcessor(settings, List.of("out"), TestStageSettings.CLOCK);
  }

  void add(List<? extends InputRecord> records) {
    commit(stage.process(new Batch(PARTITION, records), stateForCall()));
  }

  /** Releases everything before the time, which becomes the clock. */
  void advanceTo(long time) {
    clock = time;
    while (isDue()) {
      release(4_096, 1 << 20);
    }
  }

  boolean isDue() {
    return DueQueue.earliest(state) < clock;
  }

  /** Makes one call without records. */
  void release(int maxRecords, long maxBytes) {
    var call = new DueCall(PARTITION, clock, maxRecords, maxBytes, () -> false);
    var result = stage.processDue(call, stateForCall());
    assertThat(result.outputs().size()).isBetween(1, maxRecords);
    commit(result);
  }

  /** Continues with the state that a new owner restores. */
  void restore() {
    var restored = StateSnapshot.fromChangelog(changelog);
    assertThat(restored.totals().checksum()).isEqualTo(state.totals().checksum());
    state = restored;
  }

  private StateSnapshot stateForCall() {
    return DueQueue.at(state.withRecordLimit(MAX_RECORD_BYTES), clock);
  }

  private void commit(Result<StateSnapshot> result) {
    outputs.addAll(result.outputs());
    rejected.addAll(result.rejectedRecords());
    result.state().changesSince(state, changelog::add);
    lateRecords += result.state().lateEvents() - state.lateEvents();
    state = result.state();
  }

  /** The outputs in the form of {@link #describe}. */
  List<String> written() {
    return outputs.stream()
        .map(
            output ->
                describe(
                    output.source().offset(),
                    output.timestamp(),
                    output.key(),
                    output.value(),
                    output.headers()))
        .toList();
  }

  static String describe(InputRecord record) {
    return describe(
        record.offset(), record.timestamp(), record.key(), record.value(), record.headers());
  }

  static String describe(
      long offset, long timestamp, byte[] key, byte[] value, List<RecordHeader> headers) {
    return offset + "@" + timestamp + " " + show(key) + " " + show(value) + " " + show(headers);
  }
}
