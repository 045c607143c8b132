package io.hamstring.cli.watch;

import io.hamstring.contract.settings.WorkerSettings.Stage;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * Measures how long records wait at each stage. A partition waits while it has records and its
 * committed offset does not change. After a worker dies, this is the time until another worker
 * takes over. Not thread-safe.
 */
public final class StageWaits {

  private record Input(String stage, TopicPartition partition) {}

  private record Waiting(long committed, Duration since) {}

  private final List<Stage> stages;
  private final Map<Input, Waiting> waiting = new HashMap<>();
  private final Map<String, Duration> longest = new HashMap<>();

  public StageWaits(List<Stage> stages) {
    this.stages = List.copyOf(stages);
  }

  /** Evaluates another snapshot, read at the monotonic time {@code now}. */
  public void update(PipelineProgressSnapshot snapshot, Duration now) {
    for (var stage : stages) {
      var committed = snapshot.committed().getOrDefault(stage.name(), Map.of());
      snapshot
          .ends()
          .forEach(
              (partition, end) -> {
                if (stage.inputs().contains(partition.topic())) {
                  var offset = committed.getOrDefault(partition, 0L);
                  update(new Input(stage.name(), partition), offset, end.lastStable(), now);
                }
              });
    }
  }

  /** Returns the longest wait at each stage since the last call, in the order of the stages. */
  public Map<String, Duration> takeLongest() {
    var taken = new LinkedHashMap<String, Duration>();
    stages.forEach(
        stage -> taken.put(stage.name(), longest.getOrDefault(stage.name(), Duration.ZERO)));
    longest.clear();
    return taken;
  }

  private void update(Input input, long committed, long end, Duration now) {
    var before = waiting.get(input);
    if (before != null) {
      var wait = now.minus(before.since());
      longest.merge(input.stage(), wait, (one, other) -> one.compareTo(other) < 0 ? other : one);
    }
    if (committed >= end) {
      waiting.remove(input);
    } else if (before == null || before.committed() != committed) {
      waiting.put(input, new Waiting(committed, now));
    }
  }
}
