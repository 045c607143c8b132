package io.hamstring.jdbc.dialect;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.stage.ProcessorUnavailableException;

/** Why a stage cannot write to its SQL database. */
public enum DatabaseFailure {
  UNREACHABLE(ProblemCode.DATABASE_UNREACHABLE, "The database cannot be reached"),

  /** The user name, password or permissions are wrong. */
  REFUSED(ProblemCode.DATABASE_REFUSED, "The database rejects the user"),

  READ_ONLY(ProblemCode.DATABASE_READ_ONLY, "The database is read-only"),

  /** A deadlock, a long-held lock, or a shortage of connections, memory or disk space. */
  BUSY(ProblemCode.DATABASE_BUSY, "The database is busy"),

  /** A table, a column or the driver is missing, or a statement is wrong. */
  MISCONFIGURED(ProblemCode.DATABASE_MISCONFIGURED, "The database does not fit the stage"),

  /** The database is missing delivered records, for example after a restore from a backup. */
  BEHIND(ProblemCode.DATABASE_BEHIND, "The database is behind Kafka");

  private final ProblemCode code;
  private final String summary;

  DatabaseFailure(ProblemCode code, String summary) {
    this.code = code;
    this.summary = summary;
  }

  public String describe(String details) {
    return summary + ": " + details;
  }

  public ProcessorUnavailableException exception(String details, Throwable cause) {
    return code.attachTo(new ProcessorUnavailableException(describe(details), cause));
  }
}
