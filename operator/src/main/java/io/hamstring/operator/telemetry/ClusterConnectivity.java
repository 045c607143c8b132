package io.hamstring.operator.telemetry;

import io.hamstring.contract.report.ProblemCode;

/**
 * Whether the operator can reach a Kafka cluster.
 *
 * @param detail the client's error message, or empty
 * @param code {@code NOT_AUTHORIZED} for a missing permission, the specific code of a failed login
 *     or TLS handshake, or null
 */
public record ClusterConnectivity(State state, String detail, ProblemCode code) {

  public static final ClusterConnectivity REACHABLE = new ClusterConnectivity(State.REACHABLE, "");

  public ClusterConnectivity(State state, String detail) {
    this(state, detail, null);
  }

  public enum State {
    REACHABLE,
    /** The cluster answers but does not meet the pipeline's requirements. */
    INCOMPATIBLE,
    UNREACHABLE,
    NOT_AUTHORIZED,
    MISCONFIGURED,
    /** The listener expects TLS, and the client does not use it. */
    EXPECTS_TLS,
    /** Something other than a broker answers. */
    NOT_KAFKA
  }

  public boolean isReachable() {
    return state == State.REACHABLE || state == State.INCOMPATIBLE;
  }
}
