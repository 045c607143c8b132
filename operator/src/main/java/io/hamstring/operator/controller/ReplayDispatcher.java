package io.hamstring.operator.controller;

import io.hamstring.operator.replay.OffsetRestorer;
import io.hamstring.operator.replay.PipelineReplays;
import io.hamstring.operator.replay.ReplayException;
import io.hamstring.operator.runtime.WorkQueue;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.status.EventRecorder;
import io.hamstring.operator.status.PipelineState;
import io.hamstring.operator.status.StatusUpdater;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs replay steps and restores expired offsets on dedicated threads, because both block on Kafka.
 */
public final class ReplayDispatcher implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ReplayDispatcher.class);

  private final PipelineReplays.Environment environment;
  private final StatusUpdater statusUpdater;
  private final EventRecorder events;
  private final WorkQueue<PipelineSupervisor> queue = new WorkQueue<>("replays", this::advance);

  public ReplayDispatcher(
      PipelineReplays.Environment environment, StatusUpdater statusUpdater, EventRecorder events) {
    this.environment = environment;
    this.statusUpdater = statusUpdater;
    this.events = events;
  }

  /** Schedules the next step without blocking, if the pipeline has replays or expired offsets. */
  public void advanceSoon(PipelineSupervisor supervisor, Pipeline running) {
    if (supervisor.parts().replays().hasWork(running)
        || running.stages().stream()
            .anyMatch(stage -> !environment.historyOf(running, stage).restorable().isEmpty())) {
      queue.add(supervisor);
    }
  }

  /** This also runs while the latest spec is invalid or reconciliation is paused. */
  private void restoreOffsets(PipelineState.ReconcileOutcome outcome) {
    var running = outcome.runningPipeline();
    for (var stage : running.stages()) {
      var history = environment.historyOf(running, stage);
      if (history.restorable().isEmpty() || !stage.group().equals(history.name())) {
        continue;
      }
      try (var group = environment.groupOf(running, stage)) {
        var restored = OffsetRestorer.restore(history, group);
        if (!restored.isEmpty()) {
          events.offsetsRestored(outcome.resource(), stage.name(), restored.size());
        }
      } catch (ReplayException failed) {
        LOG.atWarn()
            .addKeyValue("namespace", running.namespace())
            .addKeyValue("pipeline", running.name())
            .addKeyValue("stage", stage.name())
            .log("cannot restore the expired offsets; retrying: {}", failed.getMessage());
      }
    }
  }

  private void advance(PipelineSupervisor supervisor) {
    supervisor
        .state()
        .filter(state -> state.pipeline().isPresent())
        .ifPresent(state -> restoreOffsets(state.outcome()));
    supervisor
        .state()
        .filter(state -> state.outcome().isApplied())
        .ifPresent(
            state -> {
              var outcome = state.outcome();
              var changed =
                  supervisor
                      .parts()
                      .replays()
                      .advance(
                          outcome.runningPipeline(),
                          environment,
                          stage -> unfinishedRollout(state, stage));
              statusUpdater.update(supervisor);
              changed.forEach(replay -> events.replayChanged(outcome.resource(), replay));
            });
  }

  /** Why a replay must wait for the rollout of a stage; empty if the replay can proceed. */
  private static Optional<String> unfinishedRollout(PipelineState state, String stage) {
    var plan = state.plans().get(stage);
    return plan == null ? Optional.of("the stage is not applied yet") : plan.unfinishedRollout();
  }

  @Override
  public void close() {
    queue.close();
  }
}
