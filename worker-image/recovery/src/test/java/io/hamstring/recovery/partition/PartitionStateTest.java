package io.hamstring.recovery.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.simulation.SimulatedRecord;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class PartitionStateTest {

  private final PartitionState partitionState =
      new PartitionState(
          new Partition("in", 0),
          1,
          Instant.EPOCH,
          null,
          new BatchBisection(3, 8),
          new CrashTracker("pod_1", 3));

  @Test
  void theStartIsCommittedWhileTheFirstRecordsAreFetched() {
    partitionState.continueFrom(Position.at(7), OffsetMetadata.NONE, Long.MAX_VALUE);

    assertThat(partitionState.commits.awaitsOwnCommit()).isTrue();
    var offset = partitionState.commits.offsetToCommit().orElseThrow();
    assertThat(offset.position()).isEqualTo(Position.at(7));
    assertThat(OffsetMetadata.parse(offset.metadata()).crashMark().owner()).isNotEmpty();

    partitionState.offsetCommitted(offset);
    assertThat(partitionState.commits.awaitsOwnCommit()).isFalse();
    assertThat(partitionState.commits.offsetToCommit()).isEmpty();
  }

  @Test
  void noStartIsCommittedWithoutRecords() {
    partitionState.continueFrom(Position.at(7), OffsetMetadata.NONE, 7);

    assertThat(partitionState.commits.awaitsOwnCommit()).isFalse();
    assertThat(partitionState.commits.offsetToCommit()).isEmpty();
  }

  @Test
  void aBlockedPartitionProcessesRequeuedRecords() {
    partitionState.continueFrom(Position.at(0), OffsetMetadata.NONE, Long.MAX_VALUE);
    partitionState.offsetCommitted(partitionState.commits.offsetToCommit().orElseThrow());
    var good = new SimulatedRecord(partitionState.partition, 0, new byte[0]);
    var bad = new SimulatedRecord(partitionState.partition, 1, new byte[0]);
    partitionState.enqueue(List.of(good, bad), 0);
    var inFlightBatch = partitionState.takeBatch(1, 0);
    partitionState.batchFinished(null);
    partitionState.takeBatch(1, 0);
    partitionState.requeueRunningBatch();
    partitionState.waitFor(WaitReason.POISON_RECORD, 0, "poison", Instant.EPOCH);

    partitionState.requeue(List.of());
    assertThat(partitionState.isBatchDue(1, Duration.ZERO, true, 0))
        .as("no record was requeued")
        .isFalse();
    partitionState.requeue(List.of(inFlightBatch));

    assertThat(partitionState.isBatchDue(1, Duration.ZERO, true, 0)).isTrue();
    assertThat(partitionState.takeBatch(2, 0).batch().records()).isEqualTo(List.of(good, bad));
  }

  @Test
  void aBatchInBackOffIsCheckedSoon() {
    partitionState.continueFrom(Position.at(0), OffsetMetadata.NONE, Long.MAX_VALUE);
    partitionState.offsetCommitted(partitionState.commits.offsetToCommit().orElseThrow());
    partitionState.enqueue(
        List.of(new SimulatedRecord(partitionState.partition, 0, new byte[0])), 0);
    partitionState.takeBatch(1, 0);
    partitionState.requeueRunningBatch();
    partitionState.batchBisection.failed(1, 0);

    assertThat(partitionState.nanosUntilDue(Duration.ZERO, 1)).isEqualTo(100_000_000);
  }

  @Test
  void thePositionIsCommittedIfThereWasNoRecord() {
    partitionState.continueFrom(Position.at(7), OffsetMetadata.NONE, Long.MAX_VALUE);
    partitionState.offsetCommitted(partitionState.commits.offsetToCommit().orElseThrow());

    partitionState.moveTo(Position.at(9));

    var passed = partitionState.commits.offsetToCommit().orElseThrow();
    assertThat(passed).isEqualTo(new CommittedOffset(Position.at(9), "owner=pod_1"));
  }
}
