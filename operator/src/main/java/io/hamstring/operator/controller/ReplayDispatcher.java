package io.hamstring.operator.controller;

import io.hamstring.operator.replay.PipelineReplays;
import io.hamstring.operator.runtime.WorkQueue;
import io.hamstring.operator.status.EventRecorder;
import io.hamstring.operator.status.PipelineState;
import io.hamstring.operator.status.StatusUpdater;

/** Runs replay steps on dedicated threads, because the steps block on Kafka. */
public final class ReplayDispatcher implements AutoCloseable {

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

  /** Schedules the next step of the pipeline's replays without blocking. */
  public void advanceSoon(PipelineSupervisor supervisor) {
    queue.add(supervisor);
  }

  private void advance(PipelineSupervisor supervisor) {
    supervisor
        .state()
        .map(PipelineState::outcome)
        .filter(PipelineState.ReconcileOutcome::isApplied)
        .ifPresent(
            outcome -> {
              var changed =
                  supervisor
                      .parts()
                      .replays()
                      .advance(
                          outcome.runningPipeline(), environment, supervisor::unfinishedRollout);
              statusUpdater.update(supervisor);
              changed.forEach(replay -> events.replayChanged(outcome.resource(), replay));
            });
  }

  @Override
  public void close() {
    queue.close();
  }
}
