package io.hamstring.recovery.lookup;

import io.hamstring.recovery.client.TableClient;
import io.hamstring.recovery.client.TableUnavailableException;
import io.hamstring.recovery.lookup.EndOffsetCheck.Result;
import io.hamstring.stage.Partition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the {@link EndOffsetCheck}s of several tables with the requests of a single check. A table
 * leaves the batch at its first failure, and the others continue. Blocks on the brokers.
 */
final class CheckBatch {

  /**
   * One table's part of the batch.
   *
   * @param reached offsets that the partitions were known to have reached before this check
   * @param findsTransactions whether the last stable offsets are required as well
   * @param onResult for the loop thread
   */
  record Entry(
      EndOffsetCheck check,
      Map<Partition, Long> reached,
      boolean findsTransactions,
      Consumer<Result> onResult) {}

  private final TableClient client;
  private final List<Entry> entries;
  private final Map<EndOffsetCheck, Result> results = new HashMap<>();

  CheckBatch(TableClient client, List<Entry> entries) {
    this.client = client;
    this.entries = entries;
  }

  /** Runs the checks, and returns the action that delivers their results. */
  Runnable run(long now) {
    if (anyOpen(entry -> entry.check.needsDescription(now))) {
      var topics = client.describe(topics());
      endOrContinue(entry -> entry.check.onDescription(topics.of(entry.check.topic), now));
    }
    if (anyOpen(_ -> true)) {
      var ends = client.highWatermarks(partitions());
      endOrContinue(
          entry -> entry.check.onHighWatermarks(ends.of(entry.check.topic), entry.reached, now));
    }
    if (anyOpen(entry -> entry.check.needsRetention(now))) {
      var starts = client.logStartOffsets(partitions());
      var cleanup = client.cleanup(topics());
      update(check -> check.onRetention(starts.of(check.topic), cleanup.of(check.topic), now));
    }
    if (anyOpen(Entry::findsTransactions)) {
      var stable = client.lastStableOffsets(partitions());
      update(check -> check.onLastStableOffsets(stable.of(check.topic)));
    }
    endOrContinue(entry -> Optional.of(entry.check.succeeded()));
    return () -> entries.forEach(entry -> entry.onResult.accept(results.get(entry.check)));
  }

  private Stream<Entry> open() {
    return entries.stream().filter(entry -> !results.containsKey(entry.check));
  }

  private boolean anyOpen(Predicate<Entry> condition) {
    return open().anyMatch(condition);
  }

  private Set<String> topics() {
    return open().map(entry -> entry.check.topic).collect(Collectors.toSet());
  }

  private Set<Partition> partitions() {
    return open().flatMap(entry -> entry.check.partitions().stream()).collect(Collectors.toSet());
  }

  private void update(Consumer<EndOffsetCheck> step) {
    endOrContinue(
        entry -> {
          step.accept(entry.check);
          return Optional.empty();
        });
  }

  /** Applies a step to each open check, which ends if the step fails or returns a result. */
  private void endOrContinue(Function<Entry, Optional<Result>> step) {
    for (var entry : open().toList()) {
      try {
        step.apply(entry).ifPresent(result -> results.put(entry.check, result));
      } catch (TableUnavailableException failure) {
        results.put(entry.check, entry.check.failed(failure));
      }
    }
  }
}
