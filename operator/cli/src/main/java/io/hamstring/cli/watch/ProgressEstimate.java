package io.hamstring.cli.watch;

import io.hamstring.contract.settings.WorkerSettings.Stage;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How much of the input has passed the slowest stage.
 *
 * @param share from 0 to 1
 */
public record ProgressEstimate(double share) {

  /** No estimate is shown before this time, because worker startup dominates the rate. */
  private static final Duration MIN_ELAPSED = Duration.ofMinutes(1);

  /**
   * The progress, from 0 to 1, below which no remaining time is shown. The estimate counts only
   * records that have passed all stages. It is therefore too low early in a run, when most records
   * may have passed only some stages.
   */
  private static final double MIN_SHARE_FOR_TIME = 0.25;

  /**
   * Estimates the progress from the stages' committed offsets and lag.
   *
   * @param fed the fraction of the input that has been written to Kafka, from 0 to 1
   */
  public static ProgressEstimate of(
      PipelineProgressSnapshot snapshot, List<Stage> stages, double fed) {
    var shareOfTopic = new HashMap<String, Double>();
    double least = fed;
    // Repeat once per stage, because the stages may be listed in any order. Each pass propagates
    // the progress at least one stage downstream.
    for (int round = 0; round < stages.size(); round++) {
      for (var stage : stages) {
        double arrived =
            stage.inputs().stream()
                .mapToDouble(topic -> shareOfTopic.getOrDefault(topic, fed))
                .min()
                .orElse(fed);
        double done = arrived * committedShare(snapshot, stage);
        stage.outputs().forEach(output -> shareOfTopic.merge(output.topic(), done, Math::min));
        least = Math.min(least, done);
      }
    }
    return new ProgressEstimate(least);
  }

  private static double committedShare(PipelineProgressSnapshot snapshot, Stage stage) {
    long lag = snapshot.lag(stage);
    double committed =
        snapshot.committed().getOrDefault(stage.name(), Map.of()).values().stream()
            .mapToLong(Long::longValue)
            .sum();
    return lag == 0 ? 1 : committed / (committed + lag);
  }

  /**
   * The percentage done and the estimated remaining time, as text. Empty during the first minute,
   * before any progress, and once the run is complete.
   */
  public Optional<String> describe(Duration elapsed) {
    if (elapsed.compareTo(MIN_ELAPSED) < 0 || share <= 0 || share >= 1) {
      return Optional.empty();
    }
    var done = (int) (100 * share) + " % done";
    if (share < MIN_SHARE_FOR_TIME) {
      return Optional.of(done);
    }
    long left = (long) Math.ceil(elapsed.toSeconds() * (1 - share) / share);
    return Optional.of("%s, about %d:%02d left".formatted(done, left / 60, left % 60));
  }
}
