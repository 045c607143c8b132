package io.hamstring.recovery.simulation;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import java.util.List;

/** A record with its own key, timestamp and headers, as a stage or a producer has written it. */
@SuppressWarnings("ArrayRecordComponent")
record WrittenRecord(
    Partition partition,
    long offset,
    int leaderEpoch,
    long timestamp,
    byte[] key,
    byte[] value,
    List<RecordHeader> headers)
    implements InputRecord {}
