package io.hamstring.cli.watch;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.api.v1alpha1.ReplayStatus;
import io.hamstring.contract.PrintableText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/** Follows the requests in {@code spec.replays}. Not thread-safe. */
public final class ReplayProgress {

  private static final String COMPLETED = "Completed";
  private static final String FAILED = "Failed";
  private static final Set<String> FINAL_PHASES = Set.of(COMPLETED, FAILED, "DryRun");

  private final int requests;
  private List<ReplayStatus> statuses = List.of();

  public ReplayProgress(JsonNode pipeline) {
    requests = pipeline.at("/spec/replays").size();
  }

  /** Takes the current {@code status.replays}, and returns a line for each change. */
  public List<String> update(List<ReplayStatus> current) {
    var before = statuses.stream().map(ReplayProgress::describe).toList();
    statuses = current;
    return current.stream()
        .map(ReplayProgress::describe)
        .filter(line -> !before.contains(line))
        .toList();
  }

  /** Whether each request is completed, failed or a finished dry run. */
  public boolean haveEnded() {
    return statuses.size() >= requests && unfinished().isEmpty();
  }

  public List<String> unfinished() {
    return lines(status -> !FINAL_PHASES.contains(status.phase));
  }

  public List<String> failures() {
    return lines(status -> FAILED.equals(status.phase));
  }

  /** Whether a completed request of this run has reprocessed or skipped records. */
  public boolean haveMovedRecords() {
    return statuses.stream()
        .anyMatch(status -> COMPLETED.equals(status.phase) && status.records > 0);
  }

  /**
   * Returns {@code start} with each stage's start offsets moved past the records that replay
   * requests reprocessed or skipped. The audit would otherwise count those records as duplicated or
   * lost.
   */
  public RunStart after(RunStart start) {
    var positions = new HashMap<>(start.positions());
    for (var status : statuses) {
      if (COMPLETED.equals(status.phase) && status.partitions != null) {
        var offsets = new HashMap<>(positions.getOrDefault(status.stage, Map.of()));
        for (var move : status.partitions) {
          if (!move.offset.equals(move.formerOffset)) {
            offsets.computeIfPresent(
                new TopicPartition(move.topic, move.partition),
                (_, _) -> Math.max(move.offset, move.formerOffset));
          }
        }
        positions.put(status.stage, offsets);
      }
    }
    return new RunStart(start.ends(), positions);
  }

  private List<String> lines(Predicate<ReplayStatus> selected) {
    return statuses.stream().filter(selected).map(ReplayProgress::describe).toList();
  }

  private static String describe(ReplayStatus status) {
    return PrintableText.of(
        "request %s of stage %s: %s: %s"
            .formatted(status.id, status.stage, status.phase, status.message));
  }
}
