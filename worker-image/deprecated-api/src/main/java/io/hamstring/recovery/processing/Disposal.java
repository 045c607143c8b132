package io.hamstring.recovery.processing;

import io.hamstring.contract.records.AuditRecord.Disposition;

/**
 * An input record that has no output record.
 *
 * @deprecated Use {@code io.hamstring.stage.RecordWithoutOutput}.
 */
@Deprecated
public record Disposal(InputRecord record, Disposition disposition, String rule) {}
