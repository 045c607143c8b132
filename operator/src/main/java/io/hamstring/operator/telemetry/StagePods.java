package io.hamstring.operator.telemetry;

import java.util.List;

/**
 * The pods of a stage with standby workers.
 *
 * @param replicas number of pods that the Deployment should have
 * @param template hash of the Deployment's current template
 */
public record StagePods(int wantedActive, int replicas, String template, List<WorkerPod> pods) {

  /** Whether Kubernetes has no surplus pods left to delete. */
  public boolean hasNoExtraPods() {
    return pods.stream().filter(pod -> !pod.terminating()).count() <= replicas;
  }

  /** The pods whose workers can receive a role. */
  public List<WorkerPod> assignable() {
    return pods.stream()
        .filter(pod -> !pod.terminating() && pod.reportUri() != null && pod.isRunning())
        .toList();
  }
}
