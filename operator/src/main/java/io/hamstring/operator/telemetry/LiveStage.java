package io.hamstring.operator.telemetry;

import io.hamstring.contract.report.Tolerance;
import io.hamstring.operator.desired.Strategy;
import io.hamstring.operator.spec.Wiring;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The observed state of a stage in Kubernetes and Kafka, as input to rollout planning.
 *
 * @param pods the stage's pods, including those of its predecessor
 * @param predecessor the differently named stage that this one replaces, while that stage still
 *     exists
 * @param fallback empty if the pod template of the proven version is unknown
 * @param kafka empty until the stage has been polled
 */
public record LiveStage(
    String namespace,
    Optional<Deployment> deployment,
    List<StagePod> pods,
    Optional<Predecessor> predecessor,
    Optional<Fallback> fallback,
    Optional<Kafka> kafka) {

  /**
   * The observed state of a stage's Deployment.
   *
   * @param wiring empty if the Deployment's worker configuration no longer exists
   * @param change a description of what the Deployment's version changes
   * @param replicasBeforeStop the replica count before the operator scaled it to 0
   * @param hasOldPods whether Kubernetes still has pods to replace, which may have the same version
   * @param refusal why Kubernetes cannot create a pod
   */
  public record Deployment(
      String version,
      Optional<Wiring> wiring,
      String change,
      int replicas,
      OptionalInt replicasBeforeStop,
      Strategy strategy,
      boolean isHalted,
      boolean hasOldPods,
      boolean hasReadyPods,
      Optional<StartProblem> refusal) {}

  /**
   * The stage that a renamed stage replaces.
   *
   * @param version the predecessor's proven version
   * @param tolerance the tolerance that the operator has stored for the predecessor
   * @param hasUsualOutputs whether the predecessor is known to produce output for at least one in
   *     ten input records
   */
  public record Predecessor(
      String name,
      String version,
      Tolerance tolerance,
      boolean hasUsualOutputs,
      Deployment deployment) {}

  /**
   * What a rollback to the proven version depends on.
   *
   * @param missing a Secret or ConfigMap that its pods need and that is known not to exist
   * @param hasOtherSecrets whether a new pod would read Secret values that differ from the proven
   *     ones
   * @param renewal the version that its pod template has with the current Secret values; empty if a
   *     Secret is missing
   * @param canGiveUpRecords whether it has a dead-letter topic or skips records
   * @param differsOnlyInOnPoison whether the spec's version is identical apart from {@code
   *     onPoison}
   */
  public record Fallback(
      Wiring wiring,
      Optional<String> missing,
      boolean hasOtherSecrets,
      Optional<String> renewal,
      boolean canGiveUpRecords,
      boolean differsOnlyInOnPoison) {}

  /**
   * The stage's recent activity in Kafka.
   *
   * @param recordsIn the input records recently committed by workers that were not on trial
   * @param givenUp how many of those records were dead-lettered or skipped
   */
  public record Kafka(boolean isReachable, long recordsIn, long givenUp) {}

  /** The version of the Deployment; empty if there is none. */
  public String version() {
    return deployment.map(Deployment::version).orElse("");
  }

  public int replicas() {
    return deployment.map(Deployment::replicas).orElse(0);
  }

  public Stream<StagePod> podsOf(String version) {
    return pods.stream().filter(pod -> pod.version().equals(version));
  }

  public Stream<StagePod> podsOtherThan(String version) {
    return pods.stream().filter(pod -> !pod.version().equals(version));
  }

  public long readyPodsOf(String version) {
    return podsOf(version).filter(StagePod::isReady).count();
  }

  /** Whether a canary of this version is still starting, and has not committed a record yet. */
  public boolean hasStartingCanary(String version) {
    return podsOf(version)
        .filter(pod -> !pod.isReady())
        .flatMap(pod -> pod.report().stream())
        .anyMatch(
            report -> report.diagnostics().trial() != null && report.counters().recordsIn() == 0);
  }

  public boolean hasReadyPods() {
    return pods.stream().anyMatch(StagePod::isReady)
        || deployment.filter(Deployment::hasReadyPods).isPresent();
  }

  public boolean isKafkaReachable() {
    return kafka.filter(Kafka::isReachable).isPresent();
  }
}
