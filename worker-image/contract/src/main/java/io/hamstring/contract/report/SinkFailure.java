package io.hamstring.contract.report;

/**
 * Why the monitoring sink cannot write to ClickHouse. The detail of a recovery starts with this
 * text.
 */
public enum SinkFailure {
  UNREACHABLE("ClickHouse cannot be reached"),
  /** User, password or permissions are wrong. */
  REFUSED("ClickHouse rejects the user of the sink"),
  MISCONFIGURED("A database, table or setting in ClickHouse is wrong"),
  /**
   * ClickHouse is running but rejects inserts, because it has too many parts or too little memory
   * or disk space.
   */
  OVERLOADED("ClickHouse is overloaded and rejects inserts");

  private final String summary;

  SinkFailure(String words) {
    this.summary = words;
  }

  public String describe(String details) {
    return summary + ": " + details;
  }
}
