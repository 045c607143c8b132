package io.hamstring.cli.status;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.cli.status.RolloutProgress.Outcome;
import io.hamstring.contract.DurationFormat;
import io.hamstring.contract.PrintableText;
import io.hamstring.operator.resources.ApiErrors;
import io.hamstring.operator.status.StatusConditions;
import io.hamstring.operator.symptom.SymptomType;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Polls pipelines until the outcome of their rollouts is known, and prints each state change. */
final class RolloutWaiter {

  /**
   * How long to wait before trusting the pipeline status. Changing an annotation does not increment
   * {@code metadata.generation}, so the status can look current while it still describes the
   * previous version.
   */
  private static final Duration REACTION_TIME = Duration.ofSeconds(5);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /**
   * The poll interval grows by one second for every this many pipelines. Each poll reads all
   * pipelines, so this limits the load on the API server.
   */
  private static final int PIPELINES_PER_INTERVAL = 50;

  private final PrintStream out;
  private final Supplier<List<HamstringPipeline>> reader;
  private final Timer timer;
  private final boolean allowsUntested;
  private final Map<String, String> printedStates = new HashMap<>();

  /** Sleeps between polls, and measures the elapsed time. */
  @FunctionalInterface
  interface Timer {

    /** Sleeps, and returns the time since this timer was started. */
    Duration sleep(Duration duration) throws InterruptedException;

    static Timer start() {
      long start = System.nanoTime();
      return duration -> {
        Thread.sleep(duration.toMillis());
        return Duration.ofNanos(System.nanoTime() - start);
      };
    }
  }

  RolloutWaiter(
      PrintStream out,
      Supplier<List<HamstringPipeline>> reader,
      Timer timer,
      boolean allowsUntested) {
    this.out = out;
    this.reader = reader;
    this.timer = timer;
    this.allowsUntested = allowsUntested;
  }

  /**
   * Waits until the outcome of every pipeline is final, one rollout has failed, or the timeout has
   * expired. Returns the worst outcome.
   *
   * @throws IOException if all of the pipelines were deleted
   */
  Outcome await(List<HamstringPipeline> initial, Duration timeout)
      throws IOException, InterruptedException {
    var pipelines = initial;
    var interval = POLL_INTERVAL.multipliedBy(1 + initial.size() / PIPELINES_PER_INTERVAL);
    var elapsed = Duration.ZERO;
    var readAt = Duration.ZERO;
    while (true) {
      var progress = new TreeMap<String, RolloutProgress>();
      pipelines.forEach(pipeline -> progress.put(nameOf(pipeline), progressOf(pipeline)));
      var worst =
          progress.values().stream()
              .map(RolloutProgress::outcome)
              .max(Comparator.naturalOrder())
              .orElseThrow(() -> new IOException("no pipeline is left to wait for"));
      var isKnown =
          worst == Outcome.FAILED || progress.values().stream().allMatch(RolloutProgress::isFinal);
      var isTimedOut = elapsed.compareTo(timeout) >= 0;
      if (isTimedOut && !isKnown) {
        out.println("Timed out after " + DurationFormat.format(timeout) + ".");
        printedStates.clear();
      }
      if (isTimedOut || readAt.compareTo(REACTION_TIME) >= 0) {
        pipelines.stream()
            .sorted(Comparator.comparing(RolloutWaiter::nameOf))
            .forEach(pipeline -> printChange(pipeline, progress.get(nameOf(pipeline))));
        if (isKnown || isTimedOut) {
          pipelines.forEach(this::printRejectedRecords);
          return worst;
        }
      }
      elapsed = timer.sleep(interval);
      try {
        pipelines = refresh(pipelines);
        readAt = elapsed;
      } catch (KubernetesClientException failure) {
        var isTransient = failure.getCode() <= 0 || ApiErrors.isTransient(failure);
        if (!isTransient || elapsed.compareTo(timeout) >= 0) {
          throw failure;
        }
      }
    }
  }

  private RolloutProgress progressOf(HamstringPipeline pipeline) {
    var progress = RolloutProgress.of(pipeline);
    return allowsUntested ? progress.allowingUntested() : progress;
  }

  /**
   * Rereads the pipelines, and drops those that were deleted. They are matched by UID, because a
   * pipeline that was recreated under the same name is not the one whose rollout is awaited.
   */
  private List<HamstringPipeline> refresh(List<HamstringPipeline> pipelines) {
    var current =
        reader.get().stream()
            .filter(pipeline -> !pipeline.isMarkedForDeletion())
            .collect(Collectors.toMap(RolloutWaiter::uidOf, pipeline -> pipeline));
    pipelines.stream()
        .filter(pipeline -> !current.containsKey(uidOf(pipeline)))
        .forEach(pipeline -> out.println(nameOf(pipeline) + ": Deleted"));
    return pipelines.stream()
        .map(RolloutWaiter::uidOf)
        .filter(current::containsKey)
        .map(current::get)
        .toList();
  }

  private void printChange(HamstringPipeline pipeline, RolloutProgress progress) {
    var milestone = progress.milestoneIn(pipeline);
    if (!milestone.equals(printedStates.put(nameOf(pipeline), milestone))) {
      print(pipeline, progress.state(), progress.detail());
    }
  }

  /**
   * Warns if a stage rejects records as invalid. Such records do not fail a canary trial, so the
   * rollout's outcome does not reveal them.
   */
  private void printRejectedRecords(HamstringPipeline pipeline) {
    var conditions = new StatusConditions(pipeline.getStatus());
    var type = SymptomType.RECORDS_REJECTED.id();
    if (conditions.isTrue(type)) {
      print(pipeline, type, conditions.message(type));
    }
  }

  private void print(HamstringPipeline pipeline, String state, String detail) {
    out.println(PrintableText.of(nameOf(pipeline) + ": " + state + ": " + detail));
  }

  private static String uidOf(HamstringPipeline pipeline) {
    return pipeline.getMetadata().getUid();
  }

  private static String nameOf(HamstringPipeline pipeline) {
    return pipeline.getMetadata().getNamespace() + "/" + pipeline.getMetadata().getName();
  }
}
