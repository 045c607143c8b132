package io.hamstring.recovery.state;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.WaitCause;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.partition.StateCheckpoint;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StateSnapshot;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Connects a partition's store with its changelog: it has the changelog read, notices when it was
 * deleted or forbidden, and has it written again when it is back. Used by the loop thread only.
 */
final class PartitionChangelog {

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);
  private static final Duration FIRST_RETRY_DELAY = Duration.ofMillis(250);
  private static final Duration MAX_RETRY_DELAY = Duration.ofSeconds(5);

  private final PartitionState partition;
  private final StateCheckpoint checkpoint;
  private final String topic;
  private final PartitionRestorer restorer;
  private final StateReporter reporter;

  /** Whether the stage can run without the changelog, because a look-back can fill its store. */
  private final boolean isOptional;

  private String topicId;
  private long nextRequestAt;
  private Duration retryDelay = FIRST_RETRY_DELAY;
  private PartitionWait problem;
  private boolean stopsPartition;

  /** The number of committed writes when Kafka last rejected one, or -1. */
  private long rejectedAfterWrites = -1;

  PartitionChangelog(
      PartitionState partition,
      String topic,
      boolean isOptional,
      PartitionRestorer restorer,
      StateReporter reporter,
      long now) {
    this.partition = partition;
    this.checkpoint = partition.checkpoint;
    this.topic = topic;
    this.isOptional = isOptional;
    this.restorer = restorer;
    this.reporter = reporter;
    this.nextRequestAt = now;
  }

  boolean isDue(long now) {
    // The content that is read must not change afterwards.
    boolean isChanging = checkpoint.logged().isEmpty() && checkpoint.isWriting();
    return !partition.isNew() && now - nextRequestAt >= 0 && !isChanging;
  }

  long nextRequestAt() {
    return nextRequestAt;
  }

  /** Whether the next request brings the partition's state into memory. */
  boolean loadsState() {
    return restorer.needsSource()
        && restorer.kept().isEmpty()
        && checkpoint.foundMark().isPresent();
  }

  ChangelogRequest request(long freeBytes) {
    // Only the mark proves that no other owner has written to the changelog meanwhile.
    var unchanged = checkpoint.foundMark().flatMap(mark -> restorer.kept());
    var knownId =
        checkpoint.logged().isPresent()
            ? topicId
            : unchanged.map(KeptState::changelogId).orElse(null);
    return new ChangelogRequest(
        new Partition(topic, partition.partition.number()), knownId, loadsState(), freeBytes);
  }

  void received(ChangelogRequest request, ChangelogRequest.Response response, long now) {
    boolean wasLogging = request.knownId() != null && !restorer.needsSource();
    if (wasLogging && response.content() != null) {
      // The topic was recreated. Transactions have written to it while it was read.
      checkpoint.stopLogging();
      return;
    }
    if (!wasLogging) {
      var content =
          response.content() == null
              ? (StateSnapshot) restorer.kept().orElseThrow().state()
              : response.content();
      topicId = response.topicId();
      checkpoint.startLogging(topic, content.totals().bytes() == 0 ? StateSnapshot.EMPTY : content);
      if (restorer.needsSource()) {
        restorer.restore(checkpoint.logged().orElseThrow());
      }
    }
    stopsPartition = false;
    problem = rejectedAfterWrites < 0 ? null : problem;
    retryDelay = FIRST_RETRY_DELAY;
    nextRequestAt = now + CHECK_INTERVAL.toNanos();
  }

  void failed(KafkaCallException failure, long now) {
    nextRequestAt = now + retryDelay.toNanos();
    retryDelay = Collections.min(List.of(retryDelay.multipliedBy(2), MAX_RETRY_DELAY));
    if (failure.kind() == FailureKind.TOPIC_MISSING
        || failure.kind() == FailureKind.NOT_AUTHORIZED) {
      refused(failure.getMessage());
    } else if (restorer.needsSource()) {
      // Nothing proves that the state is gone.
      stopsPartition = true;
      report("cannot read the changelog " + topic + ": " + failure.getMessage());
    }
  }

  void rejected(String reason, long now) {
    nextRequestAt = now + CHECK_INTERVAL.toNanos();
    rejectedAfterWrites = checkpoint.committedWrites();
    refused(
        "Kafka rejected a record of the changelog "
            + topic
            + "; if it is too large, store smaller values, or raise the topic's max.message.bytes and the producer's max.request.size: "
            + reason);
  }

  private void refused(String reason) {
    stopsPartition = !isOptional;
    report(reason);
    if (isOptional) {
      checkpoint.stopLogging();
      if (restorer.needsSource()) {
        restorer.restore(StateSnapshot.EMPTY);
      }
    }
  }

  private void report(String detail) {
    problem = reporter.problem(partition, WaitCause.STATE_CHANGELOG, detail, problem);
  }

  /** What is wrong with the changelog. A rejection lasts until a write has succeeded. */
  Optional<PartitionWait> problem() {
    if (rejectedAfterWrites >= 0
        && checkpoint.committedWrites() > rejectedAfterWrites
        && !stopsPartition) {
      rejectedAfterWrites = -1;
      problem = null;
    }
    return Optional.ofNullable(problem);
  }

  boolean stopsPartition() {
    return stopsPartition;
  }

  /** The ID of the topic if it has exactly the committed state, otherwise null. */
  String idIfUpToDate() {
    boolean isUpToDate = checkpoint.logged().orElse(null) == partition.committedStageState();
    return isUpToDate ? topicId : null;
  }
}
