package io.hamstring.operator.telemetry;

import io.hamstring.contract.report.Tolerance;
import io.hamstring.operator.desired.Strategy;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * What runs for a stage.
 *
 * @param pods including those of its predecessor
 * @param predecessor the stage that it replaces under another name, while that still exists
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
   * @param wiring empty if its configuration is gone
   * @param change what its version changes, in words
   * @param replicasBeforeStop the number that it had when the operator set it to 0
   * @param hasOldPods whether Kubernetes has pods to replace, which may have the same version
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
   * @param version its proven version
   * @param tolerance as the operator remembers it for that stage
   * @param hasUsualOutputs whether it is known to have an output for at least one input in ten
   */
  public record Predecessor(
      String name,
      String version,
      Tolerance tolerance,
      boolean hasUsualOutputs,
      Deployment deployment) {}

  /**
   * What the proven version needs to run again.
   *
   * @param missing a Secret or ConfigMap that its pods need and that is known not to exist
   * @param hasOtherSecrets whether a new pod would read other values than those that were proven
   * @param renewal the version that its pod template has with the current values; empty if a Secret
   *     is missing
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
   * @param recordsIn committed recently by workers that were not on trial
   * @param givenUp those of them that were dead-lettered or skipped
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
