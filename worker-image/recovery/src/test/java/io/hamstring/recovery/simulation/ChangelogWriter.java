package io.hamstring.recovery.simulation;

import io.hamstring.recovery.partition.ChangelogUpdate;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import java.util.List;

/** Writes to a partition of a changelog, as another program or an earlier release does. */
public record ChangelogWriter(SimulatedKafka kafka, Partition changelog) {

  /** Appends a committed record. A null value is a tombstone. */
  public void write(byte[] key, byte[] value, RecordHeader... headers) {
    var source = new ChangelogUpdate.WholePartition(changelog);
    kafka.transactions.changelogs.add(
        new OutputRecord(changelog.topic(), key, value, List.of(headers), source, 0)
            .withPartition(changelog.number()));
  }
}
