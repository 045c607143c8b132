package io.hamstring.operator.symptom;

import io.hamstring.operator.telemetry.ContainerEnd;
import io.hamstring.operator.telemetry.ContainerExit;
import io.hamstring.operator.telemetry.MembershipLoss;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The rule for workers that repeatedly crash or lose their group membership. */
final class MembershipRules {

  private MembershipRules() {}

  static ObservedCondition repeatedMembershipLoss(StageEvidence evidence) {
    var alerts = evidence.thresholds().alerts();
    var losses = evidence.window().lossesAfter(evidence.now().minus(alerts.membershipLossWindow()));
    if (losses.size() < alerts.membershipLosses()) {
      return evidence.healthyIfAllReported(SymptomType.REPEATED_MEMBERSHIP_LOSS);
    }
    var byPod =
        losses.stream()
            .collect(
                Collectors.groupingBy(MembershipLoss::pod, TreeMap::new, Collectors.counting()));
    var byCause =
        losses.stream()
            .sorted(Comparator.comparing(MembershipLoss::cause))
            .collect(
                Collectors.groupingBy(
                    MembershipRules::describe, LinkedHashMap::new, Collectors.toList()));
    var commonest = Collections.max(byCause.values(), Comparator.comparing(List::size));
    return evidence.alert(
        ProblemReason.MEMBERSHIPS_LOST,
        losses.size(),
        "stage %s lost its group membership %s times within %s (%s)%s: %s; %s",
        losses.size(),
        StageEvidence.text(alerts.membershipLossWindow()),
        StageEvidence.listed(
            byPod.entrySet().stream().map(pod -> pod.getKey() + ": " + pod.getValue()).toList()),
        describeLastExit(losses),
        byCause.entrySet().stream()
            .map(cause -> cause.getValue().size() + " " + cause.getKey())
            .collect(Collectors.joining(", ")),
        remedyFor(evidence, commonest.getLast()));
  }

  private static String describeLastExit(List<MembershipLoss> losses) {
    return losses.stream()
        .filter(loss -> loss.exit() != null)
        .max(Comparator.comparing(MembershipLoss::at))
        .map(loss -> ", most recently with " + loss.exit().describe())
        .orElse("");
  }

  private static String describe(MembershipLoss loss) {
    if (loss.eviction() != null) {
      return "terminated with the whole pod";
    }
    return describe(loss.cause())
        + (loss.sidecar() == null ? "" : " in container " + loss.sidecar());
  }

  private static String describe(MembershipLoss.Cause cause) {
    return switch (cause) {
      case OUT_OF_MEMORY -> "ran out of memory";
      case FROZEN -> "froze until the container exited";
      case CRASHED -> "crashed or got killed";
      case UNRESPONSIVE -> "stopped answering";
      case REPORTED -> "dropped out while the process was running";
    };
  }

  private static String remedyFor(StageEvidence evidence, MembershipLoss loss) {
    if (loss.eviction() != null) {
      return loss.eviction().isEmpty()
          ? ("the kubelet has probably evicted a pod for a storage limit, so check the pod's"
                  + " Events: kubectl events -n %s --for pod/%s")
              .formatted(evidence.stage().namespace(), loss.pod())
          : "fix the problem that the kubelet reports for %s: \"%s\""
              .formatted(loss.pod(), loss.eviction());
    }
    return switch (loss.cause()) {
      case OUT_OF_MEMORY -> "increase " + ContainerEnd.memoryField(loss.sidecar() != null);
      case FROZEN -> "check the pods' CPU limit, garbage collection and nodes";
      case CRASHED -> remedyForCrash(evidence, loss);
      case UNRESPONSIVE -> "check the pods' nodes and their network";
      case REPORTED ->
          "check for CPU throttling, an unstable network, and pauses longer than the session or maxPollInterval (%s)"
              .formatted(StageEvidence.text(evidence.thresholds().maxPollInterval()));
    };
  }

  private static String remedyForCrash(StageEvidence evidence, MembershipLoss loss) {
    if (loss.exit() != null && loss.exit().code() == ContainerExit.SIGKILL) {
      return "SIGKILL leaves no log entry, so check the node's memory and the pod's Events: kubectl events -n %s --for pod/%s"
          .formatted(evidence.stage().namespace(), loss.pod());
    }
    return evidence.latest().workers().stream().anyMatch(worker -> worker.pod().equals(loss.pod()))
        ? "read " + evidence.stage().previousLogCommand(loss.pod(), loss.sidecar())
        : loss.pod() + " is gone, so look for its log in your log aggregation system";
  }
}
