package io.hamstring.kafka.metrics;

import io.hamstring.contract.DurationFormat;
import io.hamstring.contract.names.LogMarkers;
import io.hamstring.contract.report.OffsetJump;
import io.hamstring.kafka.runtime.StackLog;
import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.stage.Partition;
import java.util.Locale;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MarkerFactory;
import org.slf4j.event.Level;

/**
 * Logs the beginning and the end of each recovery, and each change of the worker's role or
 * assignment. Messages repeat their causes, because the default formats of many applications drop
 * key-value pairs.
 */
public final class RecoveryLogger implements Consumer<WorkerEvent> {

  private static final Logger LOG = LoggerFactory.getLogger("io.hamstring.worker.recovery");

  private final StackLog stackLog = new StackLog(LOG);

  @Override
  public void accept(WorkerEvent event) {
    switch (event) {
      case WorkerEvent.RecoveryStarted began -> {
        var ongoingRecovery = began.recovery();
        LOG.atLevel(Level.WARN)
            .addKeyValue("cause", ongoingRecovery.cause())
            .addKeyValue("attempt", ongoingRecovery.attempt())
            .addKeyValue("detail", ongoingRecovery.detail())
            .log("recovery began, {}: {}", ongoingRecovery.cause(), ongoingRecovery.detail());
      }
      case WorkerEvent.OffsetJumped jumped -> {
        var jump = jumped.jump();
        LOG.atLevel(jump.kind() == OffsetJump.Kind.NO_COMMITTED_OFFSET ? Level.INFO : Level.WARN)
            .log(
                "{}-{} continues at offset {}{}: {}",
                jump.topic(),
                jump.partition(),
                jump.to(),
                jump.from() < 0 || jump.from() == jump.to() ? "" : " instead of " + jump.from(),
                jump.kind());
      }
      case WorkerEvent.StateLost lost -> {
        var loss = lost.loss();
        LOG.atLevel(Level.WARN)
            .addKeyValue("partition", new Partition(loss.topic(), loss.partition()))
            .addKeyValue("detail", loss.detail())
            .log(
                "state was not restored in {}-{}: {}",
                loss.topic(),
                loss.partition(),
                loss.detail());
      }
      case WorkerEvent.StateProblem problem ->
          LOG.atLevel(Level.WARN)
              .addKeyValue("partition", problem.partition())
              .addKeyValue("detail", problem.detail())
              .log("problem with the state of {}: {}", problem.partition(), problem.detail());
      case WorkerEvent.StateWarning warning ->
          LOG.warn("check the stage's state: {}", warning.detail());
      case WorkerEvent.StateIncomplete incomplete ->
          LOG.atLevel(Level.WARN)
              .addKeyValue("evictedKeys", incomplete.evictions())
              .addKeyValue("lateEvents", incomplete.lateEvents())
              .log(
                  "results may be incomplete because keys were evicted from a full state store"
                      + " or events arrived late");
      case WorkerEvent.RecordFailed failed ->
          LOG.atWarn()
              .addMarker(MarkerFactory.getMarker(LogMarkers.RECORD_FAILED))
              .setCause(failed.thrown())
              .log(
                  "the record at offset {} of {} failed and {}: {}{}",
                  failed.offset(),
                  failed.partition(),
                  failed.reaction(),
                  failed.reason(),
                  failed.omitted() == 0
                      ? ""
                      : " (" + failed.omitted() + " earlier failures were not logged)");
      case WorkerEvent.TimerFailed failed ->
          LOG.atWarn()
              .setCause(failed.thrown())
              .log(
                  "in {}, {}. {}",
                  failed.partition(),
                  failed.detail(),
                  failed.blocks()
                      ? "The timer blocks its partition until it succeeds or a replay request skips it"
                      : "It will be retried");
      case WorkerEvent.TimerSkipped skipped ->
          LOG.warn("skipping {} in {}, as requested", skipped.timer(), skipped.partition());
      case WorkerEvent.CallCancelled cancelled ->
          LOG.warn(
              "cancelled the stage call for {} record(s) starting at offset {} of {} because it"
                  + " exceeded the deadline of {}; find out what the stage code is blocked on, or"
                  + " increase timeouts.maxPollInterval (max.poll.interval.ms in the library)",
              cancelled.records(),
              cancelled.offset(),
              cancelled.partition(),
              DurationFormat.format(cancelled.deadline()));
      case WorkerEvent.CallIsLong call -> stackLog.add(call);
      case WorkerEvent.TableLoaded loaded ->
          LOG.info(
              "loaded lookup table {} in {} ms: {} rows, {} bytes",
              loaded.table(),
              loaded.took().toMillis(),
              loaded.rows(),
              loaded.bytes());
      case WorkerEvent.TableDropped dropped ->
          LOG.warn("reloading lookup table {} because {}", dropped.table(), dropped.reason());
      case WorkerEvent.TableProblem problem -> LOG.warn("{}", problem.detail());
      case WorkerEvent.ResultLost lost ->
          LOG.error(MarkerFactory.getMarker(LogMarkers.RESULT_LOST), "{}", lost.message());
      case WorkerEvent.AssignmentChanged change ->
          LOG.info(
              "partitions {}: {}",
              change.kind().name().toLowerCase(Locale.ROOT),
              new TreeSet<>(change.partitions()));
      case WorkerEvent.ConsumerReplaced _ ->
          LOG.info(
              "rejoining the group with a new consumer, because a committed offset had a higher leader"
                  + " epoch than the partition's leader");
      case WorkerEvent.RoleChanged taken ->
          LOG.atLevel(Level.INFO).addKeyValue("role", taken.role()).log("role changed");
      case WorkerEvent.RecoveryEnded ended -> {
        var report = ended.report();
        LOG.atLevel(Level.INFO)
            .addKeyValue("cause", report.cause())
            .addKeyValue("attempts", report.attempts())
            .addKeyValue("took", report.took())
            .log("recovery ended, {}", report.cause());
      }
    }
  }
}
