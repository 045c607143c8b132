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
      "Hash of the desired version in the applied spec. Omitted for a removed stage.")
  public String version;

  @JsonPropertyDescription(
      "Rollout state of the desired version: First (no worker has been ready yet), Queued,"
          + " OnTrial (canary trial), Proven, Failed or RolledBack. A new version remains OnTrial"
          + " while there is no traffic.")
  public String versionState;

  @JsonPropertyDescription("Desired number of active workers, excluding standby workers.")
  public Integer replicas;

  @JsonPropertyDescription("Number of ready active workers.")
  public Integer readyReplicas;

  @JsonPropertyDescription("Desired number of standby workers. Omitted if there are none.")
  public Integer standbyReplicas;

  @JsonPropertyDescription("Number of ready standby workers.")
  public Integer readyStandbyReplicas;

  @JsonPropertyDescription(
      "Worker roles, for a stage with standby workers: active, joining (active but not yet in"
          + " the group), standby, or waiting (no role assigned yet).")
  public List<WorkerRoleStatus> roles;

  @JsonPropertyDescription("Consumer group of the stage.")
  public String group;

  @JsonPropertyDescription("Input topics of the stage.")
  public List<String> topics;

  @JsonPropertyDescription("Number of input partitions.")
  public Integer partitions;

  @JsonPropertyDescription(
      "Number of unprocessed records across all partitions. Omitted if unknown.")
  public Long lag;

  @JsonPropertyDescription("Age of the oldest unprocessed record, based on its timestamp.")
  public String lagAge;

  @JsonPropertyDescription(
      "Optional checks that the operator skips because Kafka does not support or authorize a"
          + " required request. Workers are not affected.")
  public List<String> unavailableFeatures;

  @JsonPropertyDescription(
      "Active problem conditions for this stage, most severe first. Omitted if there are none.")
  public List<StageProblem> problems;

  @JsonPropertyDescription(
      "Warnings about issues that can cause incorrect results without stopping the stage.")
  public List<String> warnings;

  @JsonPropertyDescription(
      "State memory usage of the fullest worker. Omitted for a stateless stage.")
  public StateStatus state;

  @JsonPropertyDescription(
      "Size of each lookup table that a worker has loaded. Omitted if there are none.")
  public List<LookupTableStatus> lookupTables;

  @JsonPropertyDescription("Event time of the stage. Omitted outside a sorted chain.")
  public EventTimeStatus eventTime;

  @JsonPropertyDescription("Most recent worker recovery.")
  public RecoveryStatus lastRecovery;

  @JsonPropertyDescription("Most recent autoscaler decision.")
  public ScalingStatus scaling;

  public static class StateStatus extends ApiObject {

    @JsonPropertyDescription("Memory used by unexpired entries.")
    public Long usedBytes;

    @JsonPropertyDescription("Memory available for state. Partitions are blocked at this limit.")
    public Long limitBytes;
  }

  public static class LookupTableStatus extends ApiObject {

    @JsonPropertyDescription("Name of the table.")
    @Required
    public String name;

    @JsonPropertyDescription("Number of keys.")
    public Long rows;

    @JsonPropertyDescription("Memory that the table uses in each worker.")
    public Long bytes;
  }

  public static class EventTimeStatus extends ApiObject {

    @JsonPropertyDescription("How far the time is behind the wall clock. Omitted if unknown.")
    public String delay;

    @JsonPropertyDescription("Late records of a sort stage in the last ten minutes.")
    public Long lateRecords;

    @JsonPropertyDescription(
        "Timers that are set and have not fired. Omitted if unknown, or if the stage has no timers.")
    public Long pendingTimers;

    @JsonPropertyDescription(
        "Pending timers that are due in event time. At most 100,000 are counted per partition.")
    public Long overdueTimers;
  }

  public static class RecoveryStatus extends ApiObject {

    @JsonPropertyDescription("Start time of the recovery, in RFC 3339 format.")
    public String at;

    @JsonPropertyDescription("Kind of failure, such as MEMBERSHIP_LOST.")
    public String cause;

    @JsonPropertyDescription("Duration of the recovery.")
    public String took;
  }

  public static class ScalingStatus extends ApiObject {

    @JsonPropertyDescription("Number of workers chosen by the autoscaler.")
    public Integer replicas;

    @JsonPropertyDescription("Machine-readable reason for the decision, in CamelCase.")
    public String reason;

    @JsonPropertyDescription("Human-readable explanation, including the underlying measurements.")
    public String message;

    @JsonPropertyDescription("Time of the decision, in RFC 3339 format.")
    public String at;
  }

  public static class WorkerRoleStatus extends ApiObject {

    @JsonPropertyDescription("Name of the worker pod.")
    @Required
    public String pod;

    @JsonPropertyDescription("Role of the worker: active, joining, standby or waiting.")
    public String role;
  }
}
