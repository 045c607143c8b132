package io.hamstring.cli.watch;

import io.hamstring.contract.settings.WorkerSettings.Stage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Detects from consecutive snapshots whether a pipeline has processed all of its input, or has
 * stalled. Two equal snapshots without lag and without open transactions are necessary: the second
 * contains everything that a stage wrote before the first. Not thread-safe.
 */
public final class CompletionDetector {

  private final List<Stage> stages;
  private final Duration stallTimeout;
  private PipelineProgressSnapshot lastSnapshot;
  private Instant lastProgress;

  /**
   * @param stallTimeout time without progress after which a pipeline with remaining work has
   *     stalled
   */
  public CompletionDetector(List<Stage> stages, Duration stallTimeout) {
    this.stages = List.copyOf(stages);
    this.stallTimeout = stallTimeout;
  }

  public enum State {
    /** The pipeline has or may have remaining work. */
    WORKING,
    COMPLETED,
    /** The pipeline has remaining work and has made no progress for the timeout. */
    STALLED
  }

  /** Evaluates another snapshot. The pipeline is complete only after all input was written. */
  public State update(PipelineProgressSnapshot snapshot, boolean inputComplete, Instant now) {
    boolean moved = !snapshot.equals(lastSnapshot);
    lastSnapshot = snapshot;
    if (moved || lastProgress == null) {
      lastProgress = now;
      return State.WORKING;
    }
    if (inputComplete && snapshot.isComplete(stages)) {
      return State.COMPLETED;
    }
    return Duration.between(lastProgress, now).compareTo(stallTimeout) >= 0
        ? State.STALLED
        : State.WORKING;
  }

  public Duration idle(Instant now) {
    return lastProgress == null ? Duration.ZERO : Duration.between(lastProgress, now);
  }

  public String describeRemainingWork() {
    return describeRemainingWork(List.of());
  }

  /** The same with {@code other} work, which the offsets do not show. */
  public String describeRemainingWork(List<String> other) {
    if (lastSnapshot == null) {
      return "the offsets are not known yet";
    }
    var lagging =
        stages.stream()
            .filter(stage -> lastSnapshot.lag(stage) > 0)
            .map(stage -> "stage " + stage.name() + " has a lag of " + lastSnapshot.lag(stage))
            .collect(Collectors.joining(", "));
    var open =
        lastSnapshot.ends().entrySet().stream()
            .filter(end -> end.getValue().lastStable() < end.getValue().logEnd())
            .map(end -> "an open transaction on " + end.getKey())
            .sorted()
            .collect(Collectors.joining(", "));
    var work = new StringJoiner("; ").setEmptyValue("no work is left");
    Stream.of(lagging, open, String.join(", ", other))
        .filter(part -> !part.isEmpty())
        .forEach(work::add);
    return work.toString();
  }
}
