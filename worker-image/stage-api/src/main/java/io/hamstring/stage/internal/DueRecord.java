package io.hamstring.stage.internal;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import java.util.List;

/**
 * The source of an output that comes from an entry of a {@link DueQueue}. It supplies the output's
 * audit ID, and its headers supply the origin. If Kafka refuses such an output, no input record is
 * blamed.
 *
 * @param partition the input partition whose store held the entry
 * @param offset the offset of the input record that the entry was made from
 */
@SuppressWarnings("ArrayRecordComponent")
public record DueRecord(
    Partition partition,
    long offset,
    long timestamp,
    byte[] key,
    byte[] value,
    List<RecordHeader> headers)
    implements InputRecord {}
