package io.hamstring.operator.telemetry;

import io.hamstring.contract.names.Incarnation.GroupInstanceId;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A worker's unplanned loss of its consumer group membership, or the termination of its sidecar.
 *
 * @param restart the restart number in the member's ID; not used for losses that the worker itself
 *     reports
 * @param incident identifies losses with a common cause, by the time of one of them
 * @param sidecar the name of the container if the sidecar has died, else null
 * @param eviction the kubelet's reason if it has ended the pod, else null
 * @param exit the container's exit status if the kubelet has reported one, else null
 */
public record MembershipLoss(
    String pod,
    long restart,
    Instant at,
    Cause cause,
    Instant incident,
    String sidecar,
    String eviction,
    ContainerExit exit) {

  MembershipLoss(String pod, long restart, Instant at, Cause cause) {
    this(pod, restart, at, cause, at, null, null, null);
  }

  MembershipLoss partOf(Instant other) {
    return new MembershipLoss(pod, restart, at, cause, other, sidecar, eviction, exit);
  }

  MembershipLoss withExit(ContainerExit status) {
    return new MembershipLoss(pod, restart, at, cause, incident, sidecar, eviction, status);
  }

  /**
   * How the membership ended. The status stores the constant names, and earlier releases can read
   * only the existing ones.
   */
  public enum Cause {
    OUT_OF_MEMORY,
    /** The container terminated after the worker had stopped responding. */
    FROZEN,
    /** The container terminated for any other reason. */
    CRASHED,
    /** The worker does not answer, and the group no longer lists it. */
    UNRESPONSIVE,
    /** The worker has survived, and reports the loss. */
    REPORTED
  }

  /** One loss for each incident, the oldest first. */
  public static List<MembershipLoss> onePerIncident(List<MembershipLoss> losses) {
    var first = new TreeMap<Instant, MembershipLoss>();
    losses.forEach(loss -> first.putIfAbsent(loss.incident, loss));
    return List.copyOf(first.values());
  }

  /** Reads an entry of {@link PersistedWindow#losses}; empty if it is not readable. */
  static Optional<MembershipLoss> parse(String text, PersistedWindow.LossDetail detail) {
    var parts = text.split("@", 2);
    var id = GroupInstanceId.of(parts[0]).orElse(new GroupInstanceId("", parts[0], 0));
    try {
      var at = Instant.parse(parts[parts.length - 1]);
      return Optional.of(
          detail == null
              ? new MembershipLoss(id.pod(), id.restart(), at, Cause.REPORTED)
              : new MembershipLoss(
                  id.pod(),
                  detail.restart(),
                  at,
                  detail.cause(),
                  detail.incident(),
                  detail.sidecar(),
                  detail.eviction(),
                  detail.exit()));
    } catch (DateTimeParseException unreadable) {
      return Optional.empty();
    }
  }

  String toText() {
    return pod + "@" + at;
  }

  boolean isReportedAs(WorkerRecovery recovery) {
    return cause == Cause.REPORTED && pod.equals(recovery.pod()) && at.equals(recovery.startedAt());
  }
}
