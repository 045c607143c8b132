package io.hamstring.operator.telemetry;

/**
 * Why an input or output topic of a stage is not usable.
 *
 * @param detail the client's error message
 */
public record TopicProblem(Kind kind, Role role, String detail) {

  public enum Role {
    INPUT,
    OUTPUT
  }

  public enum Kind {
    /**
     * The topic does not exist, or the operator is not allowed to see it. Brokers answer both cases
     * alike.
     */
    MISSING,
    NOT_CREATED,
    PARTITIONS_NOT_ADDED,
    /** A sorted chain cannot use this output. The detail names the topic and the remedy. */
    UNFIT_FOR_SORTING,
    NO_ANSWER
  }
}
