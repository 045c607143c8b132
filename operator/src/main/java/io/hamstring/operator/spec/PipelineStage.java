package io.hamstring.operator.spec;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.KubernetesNames;
import io.hamstring.contract.report.TrialPolicy;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.LookupTableSettings;
import io.hamstring.contract.settings.RepartitionSettings;
import io.hamstring.contract.settings.WorkerSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One stage of a complete and valid pipeline.
 *
 * @param secretsHash hash of the Secret values that its pods use; empty if they use none, or before
 *     the Secrets are read
 * @param secretFiles additional files from Secrets, besides those for Kafka
 * @param trialDuration kept out of the settings, so that changing it creates no new version
 * @param isDraining whether it was removed from the spec and runs until no record waits for it
 * @param suspend the stage's own flag; see {@link Pipeline#isSuspended}
 * @param maxWait the freshness objective; it is not a worker setting, so a change restarts nothing
 * @param tablesWithoutWait the lookup tables with {@code waitForFeeder: false}; not a worker
 *     setting either
 */
public record PipelineStage(
    WorkerSettings settings,
    ReplicaPolicy replicaPolicy,
    int standby,
    WorkerPodOverrides template,
    String secretsHash,
    SortedMap<String, SecretKeyReference> secretFiles,
    Duration trialDuration,
    boolean isDraining,
    boolean suspend,
    Optional<Duration> maxWait,
    Set<String> tablesWithoutWait) {

  public PipelineStage {
    secretFiles = Collections.unmodifiableSortedMap(new TreeMap<>(secretFiles));
  }

  /** A stage that was removed from the spec; its resources stay as they are. */
  public static PipelineStage removed(WorkerSettings settings) {
    return new PipelineStage(
        settings,
        new ReplicaPolicy.SetByOthers(),
        0,
        new WorkerPodOverrides(Map.of(), Map.of(), new PodSpec(), new Container(), null),
        "",
        new TreeMap<>(),
        TrialPolicy.DEFAULT_DURATION,
        true,
        false,
        Optional.empty(),
        Set.of());
  }

  public PipelineStage withInputs(List<String> topics) {
    return with(settings.withInputs(topics), standby, replicaPolicy, template, secretsHash);
  }

  /**
   * The stage while it also drains {@code former} topics. These do not count as further inputs, at
   * which a stateful worker would refuse to start.
   */
  public PipelineStage withFormerInputs(List<String> former) {
    if (former.isEmpty()) {
      return this;
    }
    var stage = settings.stage();
    var draining =
        settings
            .with(stage.withStatePerInput(stage.statePerInput() || stage.inputs().size() == 1))
            .withInputs(Stream.concat(stage.inputs().stream(), former.stream()).toList());
    return with(draining, standby, replicaPolicy, template, secretsHash);
  }

  public PipelineStage with(WorkerSettings other) {
    return with(other, standby, replicaPolicy, template, secretsHash);
  }

  public PipelineStage withoutStandby() {
    return with(settings.withStandbyStart(false), 0, replicaPolicy, template, secretsHash);
  }

  public PipelineStage with(ReplicaPolicy other) {
    return with(settings, standby, other, template, secretsHash);
  }

  PipelineStage with(WorkerPodOverrides other) {
    return with(settings, standby, replicaPolicy, other, secretsHash);
  }

  PipelineStage withSecrets(String hash) {
    return with(settings, standby, replicaPolicy, template, hash);
  }

  private PipelineStage with(
      WorkerSettings newSettings,
      int standbys,
      ReplicaPolicy policy,
      WorkerPodOverrides pods,
      String hash) {
    return new PipelineStage(
        newSettings,
        policy,
        standbys,
        pods,
        hash,
        secretFiles,
        trialDuration,
        isDraining,
        suspend,
        maxWait,
        tablesWithoutWait);
  }

  /**
   * The number of pods for this number of active workers. Without active workers there are no
   * standby workers either.
   */
  public int podsFor(int active) {
    return active == 0 ? 0 : active + standby;
  }

  /** The number of pods that the spec or the autoscaler asks for; empty if others set it. */
  public OptionalInt wantedPods() {
    return replicaPolicy.wanted().stream().map(this::podsFor).findFirst();
  }

  public int activeOf(int pods) {
    return activeOf(pods, standby);
  }

  public static int activeOf(int pods, int standby) {
    return standby == 0 ? pods : Math.max(Math.min(pods, 1), pods - standby);
  }

  public boolean keepsStandbys() {
    return standby > 0;
  }

  public String name() {
    return settings.stage().name();
  }

  /** The name of the ConfigMap with its {@code RolloutState}. No other name has a dot. */
  public String rolloutStateName() {
    return rolloutStateName(objectName());
  }

  /** The same for the stage whose Deployment has this name. */
  public static String rolloutStateName(String objectName) {
    return objectName + ".rollout";
  }

  /**
   * The name of its Deployment and PodDisruptionBudget, and the start of those of its ConfigMaps.
   */
  public String objectName() {
    return KubernetesNames.of(settings.pipeline(), name());
  }

  /** The labels that select its pods. They never change. */
  public Map<String, String> selector() {
    return Map.of(
        ReservedPodNames.NAME, ReservedPodNames.WORKER,
        ReservedPodNames.INSTANCE, KubernetesNames.ofPipeline(settings.pipeline()),
        ReservedPodNames.COMPONENT, name());
  }

  public StageType type() {
    return settings.stage().type();
  }

  public String group() {
    return settings.stage().group();
  }

  public List<String> inputTopics() {
    return settings.stage().inputs();
  }

  /** The topics of its lookup tables. */
  public List<String> lookupTopics() {
    return settings.stage().lookupTables().stream().map(LookupTableSettings::topic).toList();
  }

  /**
   * Whether this is a {@code repartition} stage that takes the timestamps of an input topic from a
   * field. False if its {@code config} is invalid.
   */
  boolean setsTimestampOf(String input) {
    try {
      return type() == StageType.REPARTITION
          && RepartitionSettings.of(settings.stage().config(), inputTopics()).setsTimestamp(input);
    } catch (InvalidSettingsException _) {
      return false;
    }
  }

  /** The output topics, without the dead-letter topic. */
  public List<String> outputTopics() {
    return settings.stage().outputs().stream().map(WorkerSettings.Output::topic).toList();
  }
}
