package io.hamstring.operator.telemetry;

/**
 * Whether the operator can reach a Kafka cluster.
 *
 * @param detail the client's error message, or empty
 */
public record ClusterConnectivity(State state, String detail) {

  public static final ClusterConnectivity REACHABLE = new ClusterConnectivity(State.REACHABLE, "");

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
