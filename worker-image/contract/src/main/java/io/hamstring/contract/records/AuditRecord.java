package io.hamstring.contract.records;

import java.util.Objects;

/**
 * A record of the audit topic. It names input records that have no output record, and is written in
 * the transaction that commits their offsets.
 *
 * @param sources encoded {@link SourceRecordIds} with ordinal 0
 * @param rule the rule that decided, short and stable, such as {@code src_ip: IpAddress}
 */
public record AuditRecord(String stage, String sources, Outcome outcome, String rule) {

  /** The rule of a record that a sort has rejected because it was late. */
  public static final String LATE = "late";

  public AuditRecord {
    Objects.requireNonNull(outcome, "disposition");
  }

  /** What became of the input records; the names are those of the stage API's RecordOutcome. */
  public enum Outcome {
    FILTERED,
    INVALID,
    DEAD_LETTERED,
    SKIPPED,
    DELIVERED
  }
}
