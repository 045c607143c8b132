package io.hamstring.recovery.state;

import io.hamstring.contract.Backoff;
import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.recovery.partition.ChangelogTail;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.partition.StateCheckpoint;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StateSnapshot;
import java.time.Duration;
import java.util.Optional;

/**
 * Connects a partition's store to its changelog. It schedules reads, detects a deleted, truncated
 * or unauthorized changelog, and triggers a rewrite. Used by the loop thread only.
 *
 * <p>The changelog is rewritten from memory only while the worker holds the state at exactly the
 * committed offset. The rewrite is split into several transactions, so it also works under a quota.
 * If a restore dropped expired entries, their tombstones are written before the first batch, and
 * each of these transactions commits its own checksum.
 */
final class PartitionChangelog {

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);
  private static final Backoff RETRY = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(5));

  /**
   * How long after the assignment a missing changelog topic is not logged as a problem. The
   * operator creates the topic only after seeing the worker's report.
   */
  private static final Duration CREATION_TIME = Duration.ofSeconds(20);

  private final PartitionState partition;
  private final StateCheckpoint checkpoint;
  private final String topic;
  private final PartitionRestorer restorer;
  private final StateReporter reporter;
  private final OffsetCheck offsetCheck;

  /** Whether the stage can run without the changelog, because a look-back can fill its store. */
  private final boolean isOptional;

  private final long assignedAt;

  /** The result of the latest topic check; null before the first. */
  private ChangelogReader.Topic checked;

  /** A read that is not finished, or null. */
  private ChangelogScan scan;

  /** The memory used by {@link #scan} at the end of its last turn. */
  private long scanBytes;

  private boolean readsAlone;
  private long nextRequestAt;
  private int failedRequests;
  private PartitionWait problem;
  private boolean stopsPartition;
  private boolean wasTruncated;

  /** The number of committed changelog writes at the time Kafka last rejected a write, or -1. */
  private long rejectedAfterWrites = -1;

  PartitionChangelog(
      PartitionState partition,
      String topic,
      boolean isOptional,
      PartitionRestorer restorer,
      StateReporter reporter,
      OffsetCheck offsetCheck,
      long now) {
    this.partition = partition;
    this.checkpoint = partition.checkpoint;
    this.topic = topic;
    this.isOptional = isOptional;
    this.restorer = restorer;
    this.reporter = reporter;
    this.offsetCheck = offsetCheck;
    this.assignedAt = now;
    this.nextRequestAt = now;
  }

  void advance(ConsumerClient consumer, long now) {
    offsetCheck.advance(consumer);
    noteTruncation(now);
    blockForRewrite();
  }

  /**
   * Logs a truncation once, and schedules an immediate read, because nothing is written until the
   * read completes.
   */
  void noteTruncation(long now) {
    if (checkpoint.isTruncated() && !wasTruncated) {
      nextRequestAt = now;
      reporter.truncated(partition.partition, topic);
    }
    wasTruncated = checkpoint.isTruncated();
  }

  /**
   * Blocks the partition and reports why, if its changelog must be rewritten and the rewrite has
   * not begun.
   */
  private void blockForRewrite() {
    if (stopsPartition || !checkpoint.awaitsRewrite() || checkpoint.logged().isPresent()) {
      return;
    }
    stopsPartition = true;
    var detail =
        "the changelog %s was truncated or recreated; processing resumes when the worker has rewritten it"
            .formatted(topic);
    problem = reporter.waiting(partition, ProblemCode.STATE_CHANGELOG, detail, problem);
    partition.waits.setStateWait(problem);
  }

  boolean isDue(long now) {
    // Do not read the changelog's content while an open transaction writes to it, because the
    // commit would make that content outdated.
    boolean isChanging = checkpoint.logged().isEmpty() && checkpoint.isWriting();
    return !partition.isNew() && now - nextRequestAt >= 0 && !isChanging;
  }

  long nextRequestAt() {
    return nextRequestAt;
  }

  /** The scan in progress, or a new one. */
  ChangelogScan scan() {
    // Reuse what an earlier assignment knew about the changelog only if the offset metadata has a
    // state checksum. Without the checksum, another owner may have written to the changelog
    // unnoticed.
    var unchanged = checkpoint.foundState().mark().flatMap(_ -> restorer.kept());
    var known = checkpoint.tail().or(() -> unchanged.map(KeptState::changelog));
    var request =
        new ChangelogScan.Request(
            new Partition(topic, partition.partition.number()),
            known.map(ChangelogTail::topicId).orElse(null),
            restorer.mayUseChangelog(),
            checkpoint.foundState());
    if (scan == null || !scan.request.equals(request)) {
      scan = new ChangelogScan(request);
      scanBytes = 0;
    }
    scan.knownEnd = known.map(ChangelogTail::end).orElse(0L);
    return scan;
  }

  /**
   * The memory used by an unfinished changelog read, plus that of expired keys whose tombstones are
   * still to be written.
   */
  long heldBytes() {
    long packed =
        checkpoint
            .logged()
            .filter(StateSnapshot::hasPackedEntries)
            .map(all -> all.totals().memory() - all.withoutPackedEntries().totals().memory())
            .orElse(0L);
    return packed + scanBytes;
  }

  /**
   * Whether this changelog must be read without other changelogs in the same {@link RestoreTurn}.
   * Stays true until the read completes.
   */
  boolean readsAlone() {
    return readsAlone;
  }

  void turnEnded(ChangelogScan.Outcome outcome, long now) {
    scanBytes = scan.bytes();
    switch (outcome) {
      case ChangelogScan.Finished finished -> {
        readsAlone = false;
        received(finished, now);
      }
      case ChangelogScan.Unfinished unfinished -> unfinished(unfinished, now);
      case ChangelogScan.Failed failed -> failed(failed.cause(), now);
      case ChangelogScan.Truncated _ -> truncated(now);
      case ChangelogScan.Postponed _ -> {}
      case ChangelogScan.Unverified unverified -> {
        retryLater(now);
        stopsPartition |= !isOptional || restorer.needsSource();
        report(
            ProblemCode.STATE_CHANGELOG,
            LogEnd.describeUnverified(scan.request.changelog(), unverified.end()));
      }
      case ChangelogScan.Separated _, ChangelogScan.TooLarge _ -> {
        readsAlone = true;
        endScan();
      }
    }
  }

  /**
   * Handles a truncated changelog. If the store is already in use, an {@link OffsetCheck} finds out
   * whether the committed offset was rolled back too. A store kept from an earlier assignment
   * requires no such check, because it was already matched to Kafka's current offset.
   */
  private void truncated(long now) {
    endScan();
    if (restorer.needsSource()) {
      restorer.changelogTruncated();
      reporter.truncated(partition.partition, topic);
    } else if (!checkpoint.isTruncated()) {
      retryLater(now);
      offsetCheck.request();
    }
  }

  /** Frees the memory of a read that is over. */
  private void endScan() {
    scan = null;
    scanBytes = 0;
  }

  /**
   * Reports a read that did not finish in its restore turn. Backs off only if the read neither
   * advanced nor was throttled. A throttled read continues immediately, because a quota delays all
   * partitions alike.
   */
  private void unfinished(ChangelogScan.Unfinished turn, long now) {
    if (turn.isThrottled()) {
      waitsForRead(
          ProblemCode.STATE_RESTORE,
          ("the brokers delay reading the changelog %s because of a quota; the restore continues,"
                  + " and is faster with a higher consumer_byte_rate for the worker's user or client")
              .formatted(topic));
    } else if (turn.hasAdvanced()) {
      waitsForRead(
          ProblemCode.STATE_RESTORE,
          ("the changelog %s is long, because the state is large or has no recent copy there; the"
                  + " restore continues, and the worker then writes a copy if that shortens the next one")
              .formatted(topic));
    } else {
      retryLater(now);
      waitsForRead(
          ProblemCode.STATE_CHANGELOG,
          ("cannot read the changelog %s: nothing arrives after offset %d, because a"
                  + " transaction is still open there, or the leader does not answer")
              .formatted(topic, turn.position()));
    }
  }

  private void received(ChangelogScan.Finished response, long now) {
    var request = scan.request;
    endScan();
    checked = response.topic();
    boolean wasLogging = request.knownId() != null && !restorer.needsSource();
    if (wasLogging && (response.content() != null || checkpoint.isTruncated())) {
      // The topic was recreated or truncated, and transactions wrote to it during the read, so it
      // must be read again.
      partition.checkpoint.stopLogging();
      return;
    }
    if (partition.commits.isRefreshDeferred()) {
      partition.requestCommit();
    }
    failedRequests = 0;
    nextRequestAt = now + CHECK_INTERVAL.toNanos();
    var mismatch = wasLogging ? Optional.<StateMismatch>empty() : startLogging(response);
    stopsPartition = mismatch.isPresent();
    if (stopsPartition) {
      report(ProblemCode.STATE_MISMATCH, mismatch.get().describe(topic));
    } else if (rejectedAfterWrites < 0) {
      problem = null;
    }
  }

  /**
   * Restores the store if necessary, and enables writes to the changelog. If the changelog does not
   * match the committed offset, returns the mismatch and leaves writes disabled.
   */
  private Optional<StateMismatch> startLogging(ChangelogScan.Finished response) {
    var kept = response.content() == null ? restorer.kept().orElseThrow() : null;
    var read = kept == null ? response.content() : (StateSnapshot) kept.state();
    var content = read.totals().memory() == 0 ? StateSnapshot.EMPTY : read;
    var mismatch =
        restorer.needsSource()
            ? restorer.restore(content, response.inputTag())
            : Optional.<StateMismatch>empty();
    if (mismatch.isEmpty()) {
      partition.checkpoint.startLogging(
          topic, content, kept == null ? response.tail() : kept.changelog());
    }
    return mismatch;
  }

  private void failed(KafkaCallException failure, long now) {
    retryLater(now);
    if (failure.kind() == FailureKind.TOPIC_MISSING
        || failure.kind() == FailureKind.NOT_AUTHORIZED) {
      boolean mayBeCreated =
          failure.kind() == FailureKind.TOPIC_MISSING
              && checked == null
              && checkpoint.foundState().anyMark() == null
              && now - assignedAt < CREATION_TIME.toNanos();
      endScan();
      refused(failure.getMessage(), !mayBeCreated);
    } else {
      waitsForRead(
          ProblemCode.STATE_CHANGELOG,
          "cannot read the changelog " + topic + ": " + failure.getMessage());
    }
  }

  private void retryLater(long now) {
    nextRequestAt = now + RETRY.after(++failedRequests).toNanos();
  }

  /**
   * Handles a changelog read that is incomplete or has failed. A partition that still requires its
   * state stays blocked, because nothing proves that the state is lost.
   */
  private void waitsForRead(ProblemCode cause, String detail) {
    stopsPartition |= restorer.needsSource();
    if (restorer.needsSource() || checkpoint.isTruncated() || checkpoint.awaitsRewrite()) {
      report(cause, detail);
    }
  }

  void rejected(String reason, long now) {
    nextRequestAt = now + CHECK_INTERVAL.toNanos();
    rejectedAfterWrites = checkpoint.committedWrites();
    refused(
        "Kafka rejected a record of the changelog "
            + topic
            + " (if it is too large, store smaller values, or raise max.message.bytes of"
            + " the topic and max.request.size of the producer): "
            + reason,
        true);
  }

  private void refused(String reason, boolean logs) {
    stopsPartition = !isOptional;
    problem = reporter.waiting(partition, ProblemCode.STATE_CHANGELOG, reason, problem);
    if (logs) {
      reporter.log(partition, problem);
    }
    if (isOptional) {
      partition.checkpoint.stopLogging();
      if (restorer.needsSource()) {
        restorer.restore(StateSnapshot.EMPTY, null);
      }
    }
  }

  private void report(ProblemCode cause, String detail) {
    problem = reporter.waiting(partition, cause, detail, problem);
    reporter.log(partition, problem);
  }

  /** The maximum record size of the changelog, or {@code Integer.MAX_VALUE} if unknown. */
  int maxRecordBytes() {
    return checked == null ? Integer.MAX_VALUE : checked.maxRecordBytes();
  }

  /** How the topic's configuration can corrupt the state, if at all. */
  Optional<String> settingsProblem() {
    return Optional.ofNullable(checked).map(ChangelogReader.Topic::settingsProblem);
  }

  /**
   * The changelog's current problem, if any. A rejected write is reported until a later write
   * succeeds.
   */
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

  /**
   * The part of the changelog that a restore would read; null unless the changelog contains exactly
   * the committed state.
   */
  ChangelogTail tailIfUpToDate() {
    boolean isUpToDate = checkpoint.logged().orElse(null) == checkpoint.committedState();
    return isUpToDate ? checkpoint.tail().orElse(null) : null;
  }
}
