package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.recovery.failure.OutageEvidenceTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Defects that a change of the core could introduce. {@link MutationTest} checks that a test
 * detects each of them.
 */
enum Mutant {
  RESULTS_OF_AN_OLD_EPOCH_ARE_COMMITTED(
      new Edit(
          "commit/PendingBatches",
          "return partitions.find(batch.inFlight()).isPresent();",
          "return true;")),
  THE_LAST_OFFSET_IS_COMMITTED_INSTEAD_OF_THE_NEXT(
      new Edit(
          "partition/PartitionState",
          "new Position(end, last.leaderEpoch())",
          "new Position(end - 1, last.leaderEpoch())")),
  A_GROWN_TRANSACTION_COMMITS_ONLY_ITS_FIRST_OFFSETS(
      new Edit(
          "commit/TransactionalWriter", "if (hasGrown) {", "if (hasGrown && producer == null) {")),
  A_TRANSACTION_GROWS_AFTER_ITS_LAST_RECORD_IS_SENT(
      new Edit(
          "commit/Transaction",
          "if (latestAddition.compareAndSet(null, CLOSED)) {",
          "if (latestAddition.get() == null) {")),
  A_COMMIT_IN_DOUBT_IS_ABORTED(
      new Edit(
          "plan/RecoveryStep",
          "case COMMIT_IN_DOUBT ->\n          List.of(CLOSE_CONSUMER",
          "case COMMIT_IN_DOUBT ->\n          List.of(ABORT_TRANSACTION, CLOSE_CONSUMER"),
      new Edit(
          "commit/TransactionalWriter",
          "transactionOpen = failed.kind() != FailureKind.COMMIT_IN_DOUBT;",
          "transactionOpen = true;")),
  A_COMMIT_IN_DOUBT_IS_RETRIED(
      new Edit(
          "plan/RecoveryStep",
          "List.of(CLOSE_CONSUMER, CLOSE_PRODUCER, BACK_OFF, OPEN_PRODUCER, OPEN_CONSUMER);",
          "List.of(CLOSE_PRODUCER, OPEN_PRODUCER, RETRY_COMMIT);")),
  A_LOST_ABORT_MARKER_IS_NOT_REPEATED(
      new Edit(
          "commit/TransactionMarkers",
          "admin.writeMarkers(partitions, marker);",
          "admin.fence();")),
  A_WORKER_BACKS_OFF_INSIDE_THE_GROUP(
      new Edit(
          "plan/RecoveryStep",
          "ABORT_TRANSACTION,\n"
              + "              CLOSE_CONSUMER,\n"
              + "              CLOSE_PRODUCER,\n"
              + "              BACK_OFF,\n",
          "ABORT_TRANSACTION, BACK_OFF, CLOSE_CONSUMER, CLOSE_PRODUCER,\n")),
  RESULTS_OF_A_REFUSED_COMMIT_ARE_LOST(
      new Edit("commit/PendingBatches", "if (!isCurrent(batch)) {", "if (true) {")),
  A_BATCH_WITHOUT_OUTPUTS_IS_COMMITTED(
      new Edit("commit/PendingBatches", "if (!batch.hasOutputs()) {", "if (false) {")),
  TWO_BATCHES_OF_A_PARTITION_RUN_AT_ONCE(
      new Edit("partition/PartitionCalls", "isClosed || lanes.hasDroppedCalls();", "isClosed;")),
  A_REPLAYED_BATCH_IS_WRITTEN_AGAIN(
      new Edit(
          "commit/TransactionBuilder",
          "if (batch.inFlight().isReplay()) {",
          "if (batch == null) {")),
  THE_STATE_IS_NOT_RESET(new Edit("partition/PartitionState", "checkpoint.rollBack();", "")),
  A_SUSPECTED_RECORD_IS_PROCESSED_LIKE_ANY_OTHER(
      CrashingRecordTest.class,
      "aSuspectedRecordWaitsUntilItsAttemptIsCommitted",
      new Edit(
          "partition/CrashTracker",
          "return startCommitted && (!isSuspect() || mayTry || hasNoAttemptsLeft());",
          "return startCommitted;")),
  THE_CURRENT_POSITION_IS_COMMITTED_AS_START(
      new Edit(
          "partition/PositionCommits",
          "offset.with(start.get(),",
          "offset.with(partition.input.position(),")),
  TIME_FOLLOWS_THE_NEWEST_TIMESTAMP_OF_A_BLOCK(
      ChainSimulationTest.class,
      "strayTimestampsDoNotMoveTime",
      new Edit("time/MedianBlock", "timestamps[(size - 1) / 2]", "timestamps[size - 1]")),
  TIME_ADVANCES_BEFORE_THE_HIGH_WATERMARK_IS_REACHED(
      ChainSimulationTest.class,
      "aBlockedPartitionHoldsTimeAndPacesTheOthers",
      new Edit(
          "time/InputTimes",
          "partition.progress.mark(end, time);",
          "partition.progress.mark(position, time);")),
  TIME_IS_READ_AFTER_THE_HIGH_WATERMARK(
      ChainSimulationTest.class,
      "slowReadsOnlyDelayTime",
      new Edit(
          "time/InputTimes",
          "times.put(topic, clock)",
          "times.put(topic, context.now().toEpochMilli())")),
  TIME_IGNORES_A_PARTITION_THAT_HAS_NOT_PUBLISHED(
      ChainSimulationTest.class,
      "anAddedPartitionHoldsTimeUntilItIsRead",
      new Edit(
          "time/PublishedTimes",
          "TimeMark.in(text).orElse(NO_TIME)",
          "TimeMark.in(text).orElse(Long.MAX_VALUE)")),
  TIME_IS_NOT_TAKEN_FROM_HEADERS(
      ChainSimulationTest.class,
      "theSortCatchesUpAfterTheWholeBacklogWasWritten",
      new Edit("time/InputTimes", "partition.progress.mark(record.offset(), time);", "")),
  TIME_HEADERS_IGNORE_THE_OTHER_PARTITIONS(
      ChainSimulationTest.class,
      "anUnevenBacklogIsSortedThroughKills",
      new Edit(
          "time/Pacer",
          "Math.min(progress.outputTime(), stage.lowestBesides(batch.partition()))",
          "progress.outputTime()")),
  TIME_HEADERS_LOSE_THE_ORIGIN(
      ChainSimulationTest.class,
      "originsSurviveTwoRekeyingsAndSeveralOutputs",
      new Edit(
          "time/TimeHeaders",
          "copied != null && trusted.isValid(copied)",
          "copied == null && trusted != null")),
  TIME_IS_NOT_PACED(
      ChainSimulationTest.class,
      "anUnevenBacklogIsSortedThroughKills",
      new Edit("partition/PartitionProgress", "room = bytes;", "")),
  TIME_ALLOWANCES_ARE_NOT_LENT(
      ChainSimulationTest.class,
      "twoHotPartitionsAmong48AreNeitherPacedNorDelayed",
      new Edit("time/Pacer", "long pool = part * partitions.size();", "long pool = 0;")),
  THE_CHANGELOG_IS_NOT_WRITTEN(
      StateRestoreTest.class,
      "nextOwnerContinuesTheCounts",
      new Edit(
          "commit/TransactionalWriter",
          "takenUpdates(), producer::send)",
          "takenUpdates(), record -> {})")),
  A_SLICE_HAS_THE_VALUES_FROM_BEFORE_ITS_TRANSACTION(
      new Edit(
          "partition/ChangelogWrite",
          "update.to().visitUnchanged",
          "update.from().visitUnchanged")),
  AN_ABORTED_SLICE_COUNTS_AS_COPIED(
      new Edit("partition/ChangelogTail", "if (!isCommitted) {", "if (grown < 0) {")),
  A_COPY_BEGINS_AT_ITS_LAST_SLICE(
      new Edit("partition/ChangelogTail", "new Copy(copy.start,", "new Copy(first,")),
  A_COPY_NEEDS_NO_PROOF(
      StateCopyTest.class,
      "copyThatTheChecksumDoesNotProveIsReplaced",
      new Edit("state/ChangelogScan", "if (start > 0", "if (start < 0")),
  A_REJECTED_SLICE_STOPS_ITS_PARTITION(
      StateCopyTest.class,
      "rejectedSliceDelaysOnlyItsOwnCopy",
      new Edit("commit/Committer", "aborted.changelogs.copied().isEmpty()", "aborted != null")),
  A_WRITE_SHOWS_NO_TRUNCATION(
      TruncatedChangelogTest.class,
      "nextWriteShowsIt",
      new Edit("partition/ChangelogTail", "orElse(end) < end", "orElse(end) < 0")),
  STATE_IS_NOT_KEPT(
      LookBackTest.class,
      "workerThatJoinsAgainKeepsItsState",
      new Edit("state/KeptState", "offset == partition.offset.stateOffset()", "offset < 0")),
  A_REJECTED_RECORD_ENDS_THE_LOOK_BACK(
      LookBackTest.class,
      "rejectedRecordDoesNotCutItOff",
      new Edit("partition/AssignedPartitions", "settings.hasLookBack()", "false")),
  A_LATER_BATCH_FORGETS_WHAT_WAS_GIVEN_UP(
      LookBackTest.class,
      "offsetNamesEachRecordThatItsTransactionHasGivenUp",
      new Edit("partition/StateCheckpoint", "replayLimitsOf(earlier)", "replayLimits")),
  A_HANDOVER_FORGETS_AN_OPEN_DECISION(
      StateRestoreTest.class,
      "handoverBeforeTheFirstReadKeepsTheNoteThatThereWasNoOffset",
      new Edit("partition/StateCheckpoint", "isInDoubt |= found.offset() < 0;", "")),
  A_REPEATED_RECORD_ERASES_A_PROOF(
      OutageEvidenceTest.class,
      "aSuccessEndsOnlyTheFailuresUpToItsRecord",
      new Edit(
          "failure/OutageEvidence",
          "runs.headMap(record.offset(), true).clear();",
          "runs.clear();")),
  MEMORY_IS_NOT_LIMITED(
      BackpressureTest.class,
      "aStageThatKeepsUpStopsAtTheLimitWhileCommitsWait",
      new Edit(
          "loop/Backpressure",
          "exhausted = used >= limit || (exhausted && used > limit - limit / 8);",
          "exhausted = false;")),
  A_QUEUE_HAS_NO_LIMIT_IN_BYTES(
      BackpressureTest.class,
      "oneQueueUsesOnlyAPartOfTheMemory",
      new Edit(
          "loop/Backpressure",
          "|| partitionState.load().backlogBytes() >= maxQueueBytes / divisor;",
          ";")),
  WORK_IS_ACCEPTED_WHILE_STOPPING(
      SlowBatchesTest.class,
      "noBatchStartsAfterAStop",
      new Edit(
          "loop/ProcessingLoop",
          "return parts.shutdownController.intake(context.nanos());",
          "return Intake.ALL;")),
  JOINING_AGAIN_DOES_NOT_WAIT_FOR_THE_COMMIT(
      new Edit(
          "membership/RejoinController",
          "} else if (work.hasCommittedEverything()) {",
          "} else if (joiningAgain) {")),
  A_REVOCATION_DOES_NOT_WAIT_FOR_THE_COMMIT(
      OutagesTest.class,
      "revokedPartitionsAreCommittedFirst",
      new Edit(
          "membership/Revocation",
          "    if (isOrderly) {\n      commitFinished(revoked, leaving, deadline);\n    }\n    awaitTransaction(deadline);\n",
          "")),
  LOST_PARTITIONS_ARE_NO_FAILURE(
      OutagesTest.class,
      "aWorkerThatWasFrozenReportsItsLostPartitions",
      new Edit(
          "membership/RebalanceHandler",
          "if (!lost.isEmpty() && !consumerHolder.isClosingConsumer()) {",
          "if (lost == null) {")),
  NEIGHBOURS_OF_A_POISON_RECORD_LOSE_THEIR_OUTCOME(
      PoisonRecordTest.class,
      "theNeighboursOfARejectedRecordKeepTheirOutcome",
      new Edit(
          "failure/PoisonRecordHandler",
          "new ArrayList<>(result.recordsWithoutOutput());",
          "new ArrayList<RecordWithoutOutput>();")),
  RECORDS_FETCHED_BEFORE_THE_START_IS_KNOWN_ARE_KEPT(
      LostOffsetsTest.class,
      "recordsFetchedBeforeAnOffsetBecameUnstableAreProcessedOnce",
      new Edit("partition/PartitionSeeker", "state.input.dropFetched();", "")),
  OFFSETS_OF_A_FORMER_COORDINATOR_ARE_TRUSTED(
      new Edit(
          "partition/PartitionSeeker",
          "!confirmation.isConfirmed(state, snapshot)",
          "!hasResponse")),
  A_TRUNCATED_LOG_CONTINUES_AT_ITS_END(
      new Edit(
          "partition/StartOffsetPolicy",
          "snapshot.leaderEpoch(partition) > position.leaderEpoch()",
          "snapshot.leaderEpoch(partition) < 0")),
  A_STALE_LOG_END_IS_TRUSTED(new Edit("client/LogEnd", "later.leaderEpoch > leaderEpoch ||", "")),
  FREED_RECORDS_ARE_NOT_READ_AGAIN(
      BatchSeriesTest.class,
      "quickBatchesAreReadAgainAfterAnAbort",
      new Edit("commit/PendingBatches", "seek.accept(partition.partition, position)", "{}")),
  A_RECORD_OVERTAKES_ITS_KEY(
      new Edit("partition/Lanes", "if (previous == null) {", "if (call != null) {")),
  RESULTS_BEHIND_A_SLOW_RECORD_HAVE_NO_LIMIT(
      ParallelRecordsTest.class,
      "resultsThatWaitStayWithinTheMemory",
      new Edit("loop/ResultMemory", "hasMemory ? Integer.MAX_VALUE : 1", "Integer.MAX_VALUE")),
  A_REVOCATION_DOES_NOT_WAIT_FOR_CALLS(
      new Edit("membership/Revocation", "      awaitCalls(leaving);\n", "")),
  A_CALL_IS_INTERRUPTED_EARLY(new Edit("loop/RunningCalls", "age >= deadline.toNanos() &&", "")),
  A_WRAPPED_OUTAGE_COUNTS_AGAINST_THE_RECORD(
      new Edit("failure/FailureCause", "MAX_CAUSES = 20;", "MAX_CAUSES = 1;")),
  A_VERSION_ON_TRIAL_GIVES_UP_RECORDS(
      new Edit("failure/PoisonRecordHandler", "|| !trialAllows(partition, record, true);", ";")),
  A_BATCH_CROSSES_THE_LIMIT(
      new Edit("partition/GivenUpSeries", ".highest() <= limit;", ".highest() >= 0;")),
  A_COMMIT_FORGETS_THE_COUNT(
      new Edit("partition/GivenUpSeries", "limit : mark.count(), mark);", "limit : 0, mark);")),
  A_WAIT_FOR_A_SERVICE_IS_NOT_REPORTED(
      new Edit("loop/ProcessorOutage", "      report(code, reason);\n", "")),
  THERE_IS_NO_TOLERANCE(
      new Edit(
          "failure/FailurePolicy",
          "} else if (!isToleranceOver) {",
          "} else if (failing == null) {")),
  NOTHING_PROVES_A_FAULT(
      new Edit("failure/FailurePolicy", "(failing.isAtFault() || !needs", "(!needs")),
  THE_TOLERANCE_DISCARDS_A_WHOLE_SERIES(
      new Edit("failure/FailurePolicy", "failure.asUnproven()", "failure")),
  A_SERVER_ERROR_COUNTS_AGAINST_THE_RECORD(
      new Edit("failure/HttpStatuses", "status / 100 == 5 ||", "status == 503 ||")),
  CRASHES_DISCARD_A_RECORD(
      new Edit("failure/FailurePolicy", "partition.hasCrashedInEachAttempt()", "call == null")),
  A_CORRUPT_BATCH_IS_DEAD_LETTERED(
      new Edit(
          "failure/PoisonRecordHandler",
          "onPoison.deadLetterTopic() == null && canGiveUp(",
          "canGiveUp(")),
  ANY_FAILURE_PROVES_A_FAULT(
      new Edit("failure/OutageEvidence", "call.successBefore - since > 0;", "true;")),
  A_CALL_IS_NEVER_INTERRUPTED(
      new Edit("loop/RunningCalls", "running.setValue(null).run();", "running.setValue(null);")),
  A_SLOW_CALL_IS_NOT_ASKED_TO_STOP(
      new Edit("loop/RunningCalls", "running.getKey().askToStop();", "")),
  ATTEMPTS_RUN_ON_THROUGH_AN_OUTAGE(
      FailureRuleTest.class,
      "aSecondOutageGetsItsOwnTolerance",
      new Edit("partition/FailureHistory", "record -> !record.isUndecided()", "record -> false")),
  A_STOP_LEAVES_GAPS(
      CallOrderTest.class,
      "aStopFinishesTheRecordsInFrontOfFinishedWork",
      new Edit("partition/Intake", "? GAPS : NONE", "? NONE : NONE")),
  A_REVOCATION_LEAVES_GAPS(
      CallOrderTest.class,
      "aRevocationFinishesTheRecordsInFrontOfFinishedWork",
      new Edit("membership/Revocation", "      fillGaps(leaving);\n", "")),
  A_RETRYING_PARTITION_KEEPS_THE_MEMORY(
      BackpressureTest.class,
      "partitionsThatRetryLeaveMemoryToTheOthers",
      new Edit("partition/PartitionState", "isActive() && !failures.isRetrying()", "isActive()")),
  DUE_WORK_RESETS_THE_ATTEMPTS_OF_A_RECORD(
      DueWorkTest.class,
      "dueWorkDoesNotGiveACrashingRecordNewAttempts",
      new Edit("partition/CrashTracker", "offset <= recordOffset", "offset < 0")),
  A_FULL_BUFFER_RELEASES_NOTHING(
      DueWorkTest.class,
      "aFullBufferStatesItsNeedAndStillReleasesRecords",
      new Edit("state/StateManager", "assignment.partition.calls.due.isDue()", "false")),
  TIME_IS_COMMITTED_DURING_A_CALL(
      DueWorkTest.class,
      "aRunningCallHoldsTheCommittedTime",
      new Edit("partition/DueWork", "state.lanes.running() == 0", "true")),
  TIMERS_RELY_ON_THE_MARKS_OF_PROGRESS(
      TimersTest.class,
      "timersFireBetweenTheRecordsOfALongBacklog",
      new Edit("partition/DueWork", "state.timers.input.nextTime()", "progress")),
  TIMERS_ARE_PASSED_BY_THE_TIME_HEADER(
      TimersTest.class,
      "outputsTowardsAnotherSortPromiseNoTimeBeyondAnUnfiredTimer",
      new Edit("partition/PartitionProgress", "partition.timers.pending() == 0", "true")),
  ANY_TIMER_IS_SKIPPED(
      TimersTest.class,
      "aFailingTimerBlocksAfterTheEarlierWorkUntilItIsSkipped",
      new Edit("partition/PartitionTimers", " || !requested.equals(nextId())", ""));

  final List<Edit> edits;

  /** The test that detects the defect, or null for {@link StageSimulation}. */
  final Class<?> test;

  final String testMethod;

  Mutant(Edit... edits) {
    this(null, null, edits);
  }

  Mutant(Class<?> test, String testMethod, Edit... edits) {
    this.test = test;
    this.testMethod = testMethod;
    this.edits = List.of(edits);
  }

  /**
   * A change of the source code.
   *
   * @param type path of the class below {@code io/hamstring/recovery}
   * @param original code that must appear exactly once
   * @param replacement defective code
   */
  record Edit(String type, String original, String replacement) {

    /** The source code of the class with this defect. */
    String apply() throws IOException {
      var source = Files.readString(Path.of("src/main/java/io/hamstring/recovery", type + ".java"));
      assertThat(source.split(Pattern.quote(original), -1).length - 1)
          .as("occurrences of '%s' in %s", original, type)
          .isOne();
      return source.replace(original, replacement);
    }
  }
}
