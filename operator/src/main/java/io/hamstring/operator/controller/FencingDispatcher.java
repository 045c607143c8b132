package io.hamstring.operator.controller;

import io.hamstring.operator.fencing.DeadWorker;
import io.hamstring.operator.fencing.FencingTask;
import io.hamstring.operator.fencing.runtime.FencingController.FencingListener;
import io.hamstring.operator.resources.ManagedPipelines;
import io.hamstring.operator.runtime.ErrorBoundary;
import io.hamstring.operator.standby.runtime.StandbyController;
import io.hamstring.operator.status.EventRecorder;
import io.hamstring.operator.status.PipelineMetrics;

/**
 * Forwards fencing results to the standby controller, the pipeline's supervisor, the metrics and
 * Events. A standby takeover does not wait for the supervisor.
 */
public record FencingDispatcher(
    Supervisors supervisors,
    ManagedPipelines pipelines,
    StandbyController standby,
    PipelineMetrics metrics,
    EventRecorder events)
    implements FencingListener {

  @Override
  public void onMemberRemoved(DeadWorker deadWorker) {
    standby.onMemberRemoved(deadWorker);
  }

  @Override
  public void onResult(FencingTask task) {
    var key = task.deadWorker().stage().pipeline();
    supervisors
        .find(key)
        .ifPresent(
            supervisor -> {
              metrics.recordFencing(task);
              ErrorBoundary.run(key, () -> supervisor.parts().takeovers().onFenced(task));
            });
  }

  @Override
  public void announce(FencingTask task) {
    pipelines
        .get(task.deadWorker().stage().pipeline())
        .ifPresent(pipeline -> events.workerFenced(pipeline, task));
  }
}
