package io.hamstring.worker.stage.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.internal.DueCall;
import io.hamstring.stage.internal.DueProcessor;
import io.hamstring.stage.internal.TimerStore;
import io.hamstring.support.TestRecords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Passes sorted records and due timers to a stage, however many of them each call processes. */
final class SortedRun {

  private static final Partition PARTITION = new Partition("in", 0);

  private final StageProcessor<StateSnapshot> stage;
  private final List<OutputRecord> outputs = new ArrayList<>();
  private StateSnapshot state = StateSnapshot.EMPTY;

  /** A record of a sorted topic. A null key is allowed. */
  record Event(long offset, long timestamp, String name, String json, String source)
      implements InputRecord {

    Event(long offset, long timestamp, String name, String json) {
      this(offset, timestamp, name, json, "orders");
    }

    @Override
    public Partition partition() {
      return PARTITION;
    }

    @Override
    public byte[] key() {
      return name == null ? null : name.getBytes(UTF_8);
    }

    @Override
    public byte[] value() {
      return json.getBytes(UTF_8);
    }

    @Override
    public List<RecordHeader> headers() {
      return List.of(new RecordHeader("source", source.getBytes(UTF_8)));
    }
  }

  SortedRun(StageProcessor<StateSnapshot> stage) {
    this.stage = stage;
  }

  SortedRun process(Event... events) throws Exception {
    return process(List.of(events));
  }

  SortedRun process(List<Event> events) throws Exception {
    var rest = events;
    while (!rest.isEmpty()) {
      advanceTo(rest.getFirst().timestamp());
      var part = stage.processUntilStopped(new Batch(PARTITION, rest), state, () -> false);
      keep(part.result());
      if (part.failure() != null) {
        throw part.failure();
      }
      rest = rest.subList(part.records(), rest.size());
    }
    return this;
  }

  SortedRun advanceTo(long time) throws Exception {
    var call = new DueCall(PARTITION, time, 100, Long.MAX_VALUE, () -> false);
    while (!TimerStore.due(state, call).isEmpty()) {
      keep(DueProcessor.of(stage).orElseThrow().processDue(call, state));
    }
    return this;
  }

  private void keep(Result<StateSnapshot> result) {
    outputs.addAll(result.outputs());
    state = result.state();
  }

  StateSnapshot state() {
    return state;
  }

  /** The key, timestamp and value of each output. Keys are sorted, and each keeps its order. */
  List<String> outputs() {
    return outputs.stream()
        .sorted(Comparator.comparing(output -> TestRecords.text(output.key())))
        .map(out -> "%s %d %s".formatted(TestRecords.text(out.key()), out.timestamp(), out.text()))
        .toList();
  }

  List<Integer> ordinals() {
    return outputs.stream().map(OutputRecord::ordinal).toList();
  }

  /** The names of the pending timers, in firing order. */
  List<String> timers() {
    var names = new ArrayList<String>();
    TimerStore.visit(state, timer -> names.add(timer.name()));
    return names;
  }
}
