package io.hamstring.recovery.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.simulation.SimulatedRecord;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PartitionStateTest {

  private static final Partition IN = new Partition("in", 0);

  private final AssignedPartitions partitions = TestPartitions.create(8, false);
  private final PartitionState partition = assign();

  @Test
  void theStartIsCommittedWhileTheFirstRecordsAreFetched() {
    TestPartitions.locate(partition, 7);

    assertThat(partition.commits.awaitsOwnCommit()).isTrue();
    var offset = partition.commits.offsetToCommit().orElseThrow();
    assertThat(offset.position()).isEqualTo(Position.at(7));
    assertThat(OffsetMetadata.parse(offset.metadata()).crashMark().owner()).isNotEmpty();

    partition.offsetCommitted(offset);

    assertThat(partition.commits.awaitsOwnCommit()).isFalse();
    assertThat(partition.commits.offsetToCommit()).isEmpty();
  }

  @Test
  void theNextMetadataFollowsTheLatestMetadata() {
    partition.continueFrom(Position.at(0), OffsetMetadata.NONE.withTopic("c", "id", 3), 1_000);
    var latest = partition.commits.metadataAt(8).afterPoison(7);

    partition.offsetCommitted(new CommittedOffset(Position.at(8), latest.encoded()));

    assertThat(partition.commits.metadataAt(9).encoded())
        .isEqualTo("cluster=c topic=id of=3 from=8 owner=pod_1");
  }

  @Test
  void noStartIsCommittedWithoutRecords() {
    partition.continueFrom(Position.at(7), OffsetMetadata.NONE, 7);
    partition.stateRestored(null);

    assertThat(partition.commits.awaitsOwnCommit()).isFalse();
    assertThat(partition.commits.offsetToCommit()).isEmpty();
  }

  @Test
  void aBlockedPartitionProcessesRequeuedRecords() {
    TestPartitions.run(partition, 0);
    var good = fetch(0);
    var batch = TestPartitions.finish(partitions, TestPartitions.startCall(partitions, 0));
    fetch(1);
    partition.waits.block(
        new PartitionWait(WaitReason.POISON_RECORD, 1, "poison", Instant.EPOCH), 0);

    partition.requeue(List.of());
    assertThat(TestPartitions.startCall(partitions, 0)).as("no record was requeued").isNull();
    partition.requeue(List.of(batch));

    assertThat(TestPartitions.startCall(partitions, 0).call().records).containsExactly(good);
  }

  @Test
  void aBatchInBackOffIsCheckedSoon() {
    TestPartitions.run(partition, 0);
    fetch(0);

    partition.failures().pauseUntil(100_000_000);

    assertThat(partitions.scheduler.nanosUntilDue(1)).isEqualTo(100_000_000);
  }

  @Test
  void thePositionIsCommittedIfThereWasNoRecord() {
    TestPartitions.run(partition, 7);

    partition.input.moveTo(Position.at(9));

    assertThat(partition.commits.offsetToCommit())
        .contains(new CommittedOffset(Position.at(9), "owner=pod_1"));
  }

  @Test
  void aWaitEndsInThePhaseThatItHasInterrupted() {
    var reason = PartitionWait.of(ProblemCode.STATE_CHANGELOG, 0, "unreadable", Instant.EPOCH);
    partition.continueFrom(Position.at(0), OffsetMetadata.NONE, 0);

    partition.waits.setStateWait(reason);
    assertThat(partition.phase()).isEqualTo(PartitionPhase.WAITING);
    assertThat(partition.waits.waiting()).isEqualTo(reason);
    partition.waits.setStateWait(null);

    assertThat(partition.phase()).isEqualTo(PartitionPhase.RESTORING);
  }

  @Test
  void aPhaseCannotBeLeftOut() {
    assertThatIllegalStateException()
        .isThrownBy(() -> partition.stateRestored(null))
        .withMessage("in-0 cannot go from LOCATING to RUNNING");
  }

  @Test
  void aPartitionThatComesBackDrainsUntilItsOldCallHasReturned() {
    TestPartitions.run(partition, 0);
    fetch(0);
    var call = TestPartitions.startCall(partitions, 0).call();

    partitions.remove(Set.of(IN));
    assertThat(partition.phase()).isEqualTo(PartitionPhase.DRAINING);
    var next = assign();
    assertThat(next.phase()).isEqualTo(PartitionPhase.DRAINING);

    assertThat(partitions.callReturned(IN, call)).isEmpty();
    assertThat(call.shouldStop()).isTrue();
    assertThat(partition.phase()).isEqualTo(PartitionPhase.RELEASED);
    assertThat(next.phase()).isEqualTo(PartitionPhase.LOCATING);
  }

  @Test
  void uncheckedRecordsWaitBehindTheOthers() {
    TestPartitions.run(partition, 0);
    var checked = fetch(0);
    var unchecked = fetch(1);
    partition.admission.uncheckedFrom(1);

    var first = TestPartitions.finish(partitions, TestPartitions.startCall(partitions, 0));
    assertThat(first.batch().records()).isEqualTo(List.of(checked));
    assertThat(TestPartitions.startCall(partitions, 0)).isNull();
    partition.admission.checkedUpTo(2);

    assertThat(TestPartitions.startCall(partitions, 0).call().records).containsExactly(unchecked);
  }

  private PartitionState assign() {
    partitions.add(Set.of(IN), Instant.EPOCH);
    return partitions.find(IN).orElseThrow();
  }

  private InputRecord fetch(long offset) {
    var record = new SimulatedRecord(IN, offset, new byte[0]);
    partition.input.enqueue(List.of(record), 0);
    partition.input.moveTo(Position.at(offset + 1));
    return record;
  }
}
