package io.hamstring.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import java.util.List;

/** The state of a pipeline, written by the operator. */
public class HamstringPipelineStatus extends ApiObject {

  @JsonPropertyDescription(
      "Generation of the spec that the operator applied last, or -1 if it has applied none.")
  public Long observedGeneration;

  @JsonPropertyDescription("Version of the operator that wrote this status. Missing before 0.5.0.")
  public String operatorVersion;

  @JsonPropertyDescription("The state of the pipeline in one line, for kubectl get.")
  public PipelineStatusSummary summary;

  @JsonPropertyDescription("The state of each stage.")
  public List<StageStatus> stages;

  @JsonPropertyDescription(
      "The requests of spec.replays, and the latest earlier ones; the oldest first.")
  public List<ReplayStatus> replays;

  @JsonPropertyDescription(
      "Ready: the workers run and process what arrives. Healthy: there is no problem. Every kind of"
          + " problem has a condition of its own, which is True while the problem exists.")
  public List<PipelineCondition> conditions;

  @JsonPropertyDescription(
      "Data that the operator needs after a restart. Its format may change at any time.")
  @JsonDeserialize(using = StatusMemoryDeserializer.class)
  public String memory;

  public static class PipelineStatusSummary extends ApiObject {

    @JsonPropertyDescription("Ready and wanted active workers of all stages, such as 11/12.")
    public String workers;

    @JsonPropertyDescription(
        "Ready and wanted standby workers of all stages, such as 1/1. Missing if there are none.")
    public String standby;

    @JsonPropertyDescription(
        "Records that wait to be processed, in all stages. Missing if it is unknown.")
    public Long lag;

    @JsonPropertyDescription(
        "The age of the oldest of these records, counted from its timestamp. Missing if none waits.")
    public String lagAge;

    @JsonPropertyDescription(
        "The stages that have a problem, with the conditions that describe it, such as "
            + "'alerter: ProcessorUnavailable'.")
    public String problems;

    @JsonPropertyDescription(
        "Rollout state of all stages: Queued, RollingOut, Untested, Proven, Failed, RolledBack, Blocked or Paused.")
    public String rollout;

    @Deprecated
    @JsonPropertyDescription("Deprecated: use status.stages.")
    public String stages;

    @Deprecated
    @JsonPropertyDescription("Deprecated: use problems.")
    public String symptoms;
  }
}
