package io.hamstring.recovery.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.contract.records.WorkerVersion;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.client.Position;
import io.hamstring.stage.Partition;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Workers read every key that the workers and the operator of a release commit. */
class ReleasedOffsetsTest {

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(
      resources = {
        "/released/755dffd0/offsets.csv",
        "/released/3aeccc53/offsets.csv",
        "/released/e1d08bc8/offsets.csv",
        "/released/72e81e18/offsets.csv",
        "/released/5ad05b9d/offsets.csv",
        "/released/fb91b753/offsets.csv",
        "/released/ec9e55dd/offsets.csv",
        "/released/34c5e337/offsets.csv",
        "/released/3d4662199/offsets.csv",
        "/released/d19733a3b/offsets.csv"
      })
  void noKeyIsLost(String situation, long offset, String metadata) {
    var written = committedByNextOwner(offset, metadata);

    assertThat(written.split(" ")).as(situation).containsExactlyInAnyOrder(metadata.split(" "));
  }

  /** The metadata that a new owner commits for the same offset before it restores the state. */
  static String committedByNextOwner(long offset, String metadata) {
    var partition = new Partition("in", 0);
    var stored = new CommittedOffset(Position.at(offset), metadata);
    var parsed = OffsetMetadata.parse(metadata);
    var groupOffset = new GroupOffset("group", partition);
    groupOffset.continueFrom(stored.position(), parsed);
    var checkpoint =
        new StateCheckpoint(
            partition, () -> WorkerVersion.NONE, null, metadata.contains("replay="));
    var snapshot =
        new OffsetSnapshot(
            parsed.clusterId(),
            Map.of(),
            Map.of(partition, stored),
            Set.of(),
            Map.of(partition, new OffsetSnapshot.Range(0, offset)),
            Map.of());
    checkpoint.found(stored, snapshot);
    var count = new PartitionCount(partition, metadata.contains("partitions="));
    count.found(snapshot);
    if (metadata.contains("state=none")) {
      checkpoint.doubt();
    }
    return count.describe(checkpoint.describe(groupOffset.stored(), null, null, -1)).metadata();
  }
}
