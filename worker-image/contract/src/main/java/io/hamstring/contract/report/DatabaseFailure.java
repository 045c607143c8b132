package io.hamstring.contract.report;

/** Why a stage cannot write to its SQL database. The detail in a report contains this text. */
public enum DatabaseFailure {
  UNREACHABLE("The database cannot be reached"),
  /** The user name, password or permissions are wrong. */
  REFUSED("The database rejects the user"),
  READ_ONLY("The database is read-only"),
  /** A deadlock, a long-held lock, or a shortage of connections, memory or disk space. */
  BUSY("The database is busy"),
  /** A table, a column or the driver is missing, or a statement is wrong. */
  MISCONFIGURED("The database does not fit the stage"),
  /** The database is missing delivered records, for example after a restore from a backup. */
  BEHIND("The database is behind Kafka");

  private final String summary;

  DatabaseFailure(String summary) {
    this.summary = summary;
  }

  public String describe(String details) {
    return summary + ": " + details;
  }
}
