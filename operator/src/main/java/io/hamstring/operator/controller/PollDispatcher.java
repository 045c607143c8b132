package io.hamstring.operator.controller;

import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.fencing.runtime.FencingController;
import io.hamstring.operator.kafka.PartitionIncrease;
import io.hamstring.operator.polling.TelemetryPoller.PollListener;
import io.hamstring.operator.resources.ManagedPipelines;
import io.hamstring.operator.runtime.TaskThread;
import io.hamstring.operator.standby.runtime.StandbyController;
import io.hamstring.operator.status.EventRecorder;
import io.hamstring.operator.status.PipelineMetrics;
import io.hamstring.operator.telemetry.PipelineKey;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;

/** Forwards poll results to the supervisors, the fencing controller and the standby controller. */
public final class PollDispatcher implements PollListener, AutoCloseable {

  private final Supervisors supervisors;
  private final ManagedPipelines pipelines;
  private final FencingController fencing;
  private final StandbyController standby;
  private final PipelineMetrics metrics;
  private final EventRecorder events;

  // Records Events asynchronously, so that a slow API server does not delay other pipelines' polls.
  private final TaskThread eventThread = new TaskThread("topic-events");

  public PollDispatcher(
      Supervisors supervisors,
      ManagedPipelines pipelines,
      FencingController fencing,
      StandbyController standby,
      PipelineMetrics metrics,
      EventRecorder events,
      Duration pollInterval) {
    this.supervisors = supervisors;
    this.pipelines = pipelines;
    this.fencing = fencing;
    this.standby = standby;
    this.metrics = metrics;
    this.events = events;
    // Detects deleted pipelines on a timer too, because not every pipeline is polled.
    eventThread.repeat(
        () -> supervisors.keys().forEach(pipelines::forgetIfGone), pollInterval, pollInterval);
  }

  @Override
  public void onPolled(Set<PipelineKey> polled) {
    polled.forEach(pipelines::forgetIfGone);
    polled.forEach(key -> supervisors.find(key).ifPresent(PipelineSupervisor::requestStep));
    fencing.onPolled(polled);
    standby.onPolled(polled);
  }

  @Override
  public void onPollDuration(Duration time) {
    metrics.recordPollDuration(time);
  }

  @Override
  public void onPartitionsAdded(Set<PipelineKey> users, PartitionIncrease topic) {
    users.forEach(key -> announce(key, pipeline -> events.partitionsAdded(pipeline, topic)));
  }

  @Override
  public void onInputCreated(PipelineKey key, String topic) {
    announce(key, pipeline -> events.inputCreated(pipeline, topic));
  }

  @Override
  public void onTopicWarning(PipelineKey key, String reason, String message) {
    announce(key, pipeline -> events.topicWarning(pipeline, reason, message));
  }

  private void announce(PipelineKey key, Consumer<HamstringPipeline> event) {
    eventThread.execute(() -> pipelines.get(key).ifPresent(event));
  }

  @Override
  public void close() {
    eventThread.close();
  }
}
