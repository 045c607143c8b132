package io.hamstring.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.util.List;

/** The state of one stage. With up to 500 pipelines, its figures are at most 30 seconds old. */
public class StageStatus extends ApiObject {

  @JsonPropertyDescription("Name of the stage.")
  @Required
  public String name;

  @JsonPropertyDescription(
      "Hash of the version that the applied spec asks for. Missing for a removed stage.")
  public String version;

  @JsonPropertyDescription(
      "How far that version has come: First (no worker has been ready yet), Queued, OnTrial, "
          + "Proven, Failed or RolledBack. Without records, a new version stays OnTrial.")
  public String versionState;

  @JsonPropertyDescription(
      "Active workers that the stage should have; standby workers are not included.")
  public Integer replicas;

  @JsonPropertyDescription("Active workers that are ready.")
  public Integer readyReplicas;

  @JsonPropertyDescription("Standby workers that the stage should have. Missing if none.")
  public Integer standbyReplicas;

  @JsonPropertyDescription("Standby workers that are ready.")
  public Integer readyStandbyReplicas;

  @Deprecated
  @JsonPropertyDescription("Deprecated: use readyReplicas and replicas.")
  public String workers;

  @Deprecated
  @JsonPropertyDescription("Deprecated: use readyStandbyReplicas and standbyReplicas.")
  public String standby;

  @JsonPropertyDescription(
      "Role of each worker of a stage with standby workers: active, joining (active, but not in the"
          + " group yet), standby, or waiting for its first role.")
  public List<WorkerRoleStatus> roles;

  @JsonPropertyDescription("Consumer group of the stage.")
  public String group;

  @JsonPropertyDescription("Topics that the stage reads.")
  public List<String> topics;

  @JsonPropertyDescription("Number of partitions of these topics.")
  public Integer partitions;

  @JsonPropertyDescription(
      "Records that wait to be processed, in all partitions. Missing if it is unknown.")
  public Long lag;

  @JsonPropertyDescription("The age of the oldest of these records, counted from its timestamp.")
  public String lagAge;

  @JsonPropertyDescription(
      "Optional checks that the operator leaves out, because Kafka lacks or forbids a request. "
          + "The workers are not affected.")
  public List<String> unavailableFeatures;

  @JsonPropertyDescription(
      "The problem conditions that are true for this stage, the worst first. Missing if none.")
  public List<PipelineCondition> problems;

  @JsonPropertyDescription("What can make the results of the stage wrong, although it works.")
  public List<String> warnings;

  @JsonPropertyDescription(
      "State memory usage of the fullest worker. Missing for a stateless stage, and for workers older than 0.5.0.")
  public StateStatus state;

  @JsonPropertyDescription("The latest recovery of a worker.")
  public RecoveryStatus lastRecovery;

  @JsonPropertyDescription("The latest decision of the autoscaler.")
  public ScalingStatus scaling;

  public static class StateStatus extends ApiObject {

    @JsonPropertyDescription("Memory used by unexpired entries.")
    public Long usedBytes;

    @JsonPropertyDescription("Memory available for state. Partitions are blocked at this limit.")
    public Long limitBytes;
  }

  public static class RecoveryStatus extends ApiObject {

    @JsonPropertyDescription("When it began, in RFC 3339 format.")
    public String at;

    @JsonPropertyDescription("Kind of failure, such as MEMBERSHIP_LOST.")
    public String cause;

    @JsonPropertyDescription("How long it took.")
    public String took;
  }

  public static class ScalingStatus extends ApiObject {

    @JsonPropertyDescription("Number of workers that it decided on.")
    public Integer replicas;

    @JsonPropertyDescription("Reason in one CamelCase word, for programs.")
    public String reason;

    @JsonPropertyDescription("Reason with the figures, for people.")
    public String message;

    @JsonPropertyDescription("When it decided, in RFC 3339 format.")
    public String at;
  }

  public static class WorkerRoleStatus extends ApiObject {

    @JsonPropertyDescription("Pod of the worker.")
    @Required
    public String pod;

    @JsonPropertyDescription("Role of the worker: active, joining, standby or waiting.")
    public String role;
  }
}
