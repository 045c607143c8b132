package io.hamstring.recovery.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.client.UnreadableRecords;
import io.hamstring.stage.Partition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests from which offset partitions are read. */
public abstract class OffsetsConformance extends ConformanceTestBase {

  @Test
  void readsOffsetsAndTopics() {
    var in = testCluster.createTopic(2);
    testCluster.write(new Partition(in, 1), "a");
    var testGroupMember = start("pod", in).open();
    testGroupMember.fetch(1);

    var snapshot = testGroupMember.readOffsets();
    assertThat(snapshot.committed()).isEmpty();
    assertThat(snapshot.unstable()).isEmpty();
    assertThat(snapshot.ranges())
        .isEqualTo(
            Map.of(
                new Partition(in, 0),
                new OffsetSnapshot.Range(0, 0),
                new Partition(in, 1),
                new OffsetSnapshot.Range(0, 1)));
    assertThat(snapshot.topic(in).partitions()).isEqualTo(2);
    assertThat(snapshot.clusterId()).isNotEmpty();
  }

  @Test
  void theKnownEndIsThatOfTheLastFetch() {
    var in = testCluster.createTopic(1);
    var member = owner(in, "a", "b");

    assertThat(member.consumer.knownEnd(firstPartition(in))).hasValue(2);
    assertThat(member.consumer.knownEnd(new Partition(in, 1))).isEmpty();
  }

  @Test
  void anOffsetKeepsItsLeaderEpochAndMetadata() {
    var in = testCluster.createTopic(1);
    var testGroupMember = owner(in, "a", "b");
    var offset = new CommittedOffset(new Position(1, 0), "starts=1 by=worker");

    testGroupMember.producer.beginTransaction();
    testGroupMember.producer.sendOffsets(
        Map.of(firstPartition(in), offset), testGroupMember.consumer.membership());
    testGroupMember.producer.commitTransaction();
    testGroupMember.pollUntil(() -> testGroupMember.readOffsets().unstable().isEmpty());

    assertThat(testGroupMember.readOffsets().committed())
        .isEqualTo(Map.of(firstPartition(in), offset));
  }

  @Test
  void theTimeReaderSeesOnlyCommittedMetadataAndListsEveryPartition() {
    var in = testCluster.createTopic(1);
    var unread = testCluster.createTopic(2);
    var member = owner(in, "a");
    var membership = member.consumer.membership();
    Supplier<Map<Partition, String>> read =
        () -> member.consumer.timeReader().offsetMetadata(membership.group(), List.of(in, unread));

    member.producer.beginTransaction();
    member.producer.sendOffsets(
        Map.of(firstPartition(in), new CommittedOffset(Position.at(1), "time=7")), membership);

    assertThat(read.get())
        .isEqualTo(
            Map.of(
                firstPartition(in), "", firstPartition(unread), "", new Partition(unread, 1), ""));

    member.producer.commitTransaction();
    member.pollUntil(() -> member.readOffsets().unstable().isEmpty());

    assertThat(read.get()).containsEntry(firstPartition(in), "time=7");
  }

  @Test
  void theTimeReaderCountsTheRecordsOfAnOpenTransaction() {
    var in = testCluster.createTopic(1);
    var member = owner(in, "a");
    var open = testCluster.writeInOpenTransaction(firstPartition(in), "b");

    assertThat(member.consumer.timeReader().highWatermarks(Set.of(firstPartition(in))))
        .isEqualTo(Map.of(firstPartition(in), 2L));

    open.end(false);
  }

  @Test
  void theNextOwnerContinuesAtTheCommittedOffset() {
    var in = testCluster.createTopic(1);
    var out = testCluster.createTopic(1);
    var before = owner(in, "a", "b");
    before.copyAll(out);
    before.producer.commitTransaction();
    testCluster.write(firstPartition(in), "c");
    before.close();

    var next = start("next", in).open();
    next.fetch(1);

    assertThat(next.values()).containsExactly("c");
  }

  @Test
  void thePositionSkipsTransactionMarkers() {
    var in = testCluster.createTopic(1);
    var out = testCluster.createTopic(1);
    for (int i = 0; i < 5; i++) {
      testCluster.writeInOpenTransaction(firstPartition(in), "v" + i).end(true);
    }
    var testGroupMember = start("pod", in).open();

    testGroupMember.pollUntil(() -> at(testGroupMember, in) == 10);
    testGroupMember.copyAll(out);
    testGroupMember.producer.commitTransaction();

    assertThat(testGroupMember.fetched).hasSize(5);
    assertThat(testCluster.committedOffset(firstPartition(in)).orElseThrow().position().offset())
        .isEqualTo(10);
    assertThat(testGroupMember.readOffsets().ranges().get(firstPartition(in)).end()).isEqualTo(10);
  }

  @Test
  void thePositionSkipsAbortedRecords() {
    var in = testCluster.createTopic(1);
    testCluster.write(firstPartition(in), "a");
    testCluster.writeInOpenTransaction(firstPartition(in), "x", "y").end(false);
    var testGroupMember = start("pod", in).open();

    testGroupMember.pollUntil(() -> at(testGroupMember, in) == 4);

    assertThat(testGroupMember.values()).containsExactly("a");
  }

  @Test
  void recordsAfterAnOpenTransactionAreNotReturned() {
    var in = testCluster.createTopic(1);
    testCluster.write(firstPartition(in), "a");
    var open = testCluster.writeInOpenTransaction(firstPartition(in), "b");
    testCluster.write(firstPartition(in), "c");
    var testGroupMember = start("pod", in).open();
    testGroupMember.fetch(1);

    for (int i = 0; i < 10; i++) {
      testGroupMember.poll();
    }
    var before = testGroupMember.values();
    var end = testGroupMember.readOffsets().ranges().get(firstPartition(in)).end();
    open.end(true);
    testGroupMember.fetch(3);

    assertThat(before).containsExactly("a");
    assertThat(end).isEqualTo(1);
    assertThat(testGroupMember.values()).containsExactly("a", "b", "c");
  }

  @Test
  void aCorruptBatchIsReportedAndTheOtherRecordsAreRead() {
    var in = testCluster.createTopic(2);
    var damaged = firstPartition(in);
    var healthy = new Partition(in, 1);
    testCluster.write(damaged, "a", "b");
    testCluster.writeBatch(damaged, "c", "d", "e", "f", "g");
    testCluster.write(damaged, "h", "i");
    testCluster.write(healthy, "x", "y");
    testCluster.corruptBatch(damaged, 2, 7);
    var testGroupMember = start("pod", in).open();

    testGroupMember.fetch(7);

    assertThat(testGroupMember.values(healthy)).containsExactly("x", "y");
    assertThat(testGroupMember.values(damaged)).containsExactly("a", "b", null, "h", "i");
    assertThat(testGroupMember.fetched)
        .filteredOn(UnreadableRecords.class::isInstance)
        .singleElement()
        .isInstanceOfSatisfying(
            UnreadableRecords.class,
            unreadable -> {
              assertThat(unreadable.offset()).isEqualTo(2);
              assertThat(unreadable.endOffset()).isEqualTo(7);
              assertThat(unreadable.reason()).isNotBlank();
            });
    assertThat(testGroupMember.positions.get(damaged).offset()).isEqualTo(9);
  }

  @Test
  void aCorruptBatchAtTheEndOfTheLogIsReported() {
    var in = testCluster.createTopic(1);
    testCluster.write(firstPartition(in), "a");
    testCluster.writeBatch(firstPartition(in), "b", "c");
    testCluster.corruptBatch(firstPartition(in), 1, 3);
    var testGroupMember = start("pod", in).open();

    testGroupMember.fetch(2);
    testCluster.write(firstPartition(in), "d");
    testGroupMember.fetch(3);

    assertThat(testGroupMember.values()).containsExactly("a", null, "d");
  }

  @Test
  void reportsAPositionBeforeTheStartOfTheLog() {
    var in = testCluster.createTopic(1);
    testCluster.write(firstPartition(in), "a", "b", "c", "d", "e");
    testCluster.deleteRecordsBefore(firstPartition(in), 4);
    var testGroupMember = start("pod", in).open();

    testGroupMember.pollUntil(() -> !testGroupMember.outOfRange.isEmpty());
    var range = testGroupMember.readOffsets().ranges().get(firstPartition(in));
    testGroupMember.consumer.seek(firstPartition(in), Position.at(range.start()));
    testGroupMember.fetch(1);

    assertThat(testGroupMember.outOfRange).isEqualTo(Map.of(firstPartition(in), 0L));
    assertThat(range).isEqualTo(new OffsetSnapshot.Range(4, 5));
    assertThat(testGroupMember.values()).containsExactly("e");
  }

  @Test
  void reportsAPositionAfterTheEndOfTheLog() {
    var in = testCluster.createTopic(1);
    testCluster.write(firstPartition(in), "a", "b");
    testCluster.setOffset(firstPartition(in), 50);
    var testGroupMember = start("pod", in).open();

    testGroupMember.pollUntil(() -> !testGroupMember.outOfRange.isEmpty());
    testGroupMember.consumer.seek(firstPartition(in), Position.at(2));
    testCluster.write(firstPartition(in), "c");
    testGroupMember.fetch(1);

    assertThat(testGroupMember.outOfRange).isEqualTo(Map.of(firstPartition(in), 50L));
    assertThat(testGroupMember.values()).containsExactly("c");
  }

  @Test
  void aRecreatedTopicHasANewIdAndNoOffsets() {
    var in = testCluster.createTopic(1);
    var out = testCluster.createTopic(1);
    var before = owner(in, "a", "b");
    var id = before.readOffsets().topic(in).id();
    before.copyAll(out);
    before.producer.commitTransaction();
    before.close();

    testCluster.recreateTopic(in);
    testCluster.write(firstPartition(in), "new");
    var after = start("next", in).open();
    after.fetch(1);

    assertThat(id).isNotEmpty();
    assertThat(after.readOffsets().topic(in).id()).isNotEmpty().isNotEqualTo(id);
    assertThat(after.readOffsets().committed()).isEmpty();
    assertThat(after.values()).containsExactly("new");
  }

  @Test
  void offsetsInAnOpenTransactionAreUnstable() {
    var in = testCluster.createTopic(1);
    var out = testCluster.createTopic(1);
    var testGroupMember = owner(in, "a");
    testGroupMember.copyAll(out);

    var open = testGroupMember.readOffsets();
    testGroupMember.producer.commitTransaction();
    testGroupMember.pollUntil(() -> testGroupMember.readOffsets().unstable().isEmpty());
    var committed = testGroupMember.readOffsets().committed();

    assertThat(open.unstable()).containsExactly(firstPartition(in));
    assertThat(open.isComplete(firstPartition(in))).isFalse();
    assertThat(committed.get(firstPartition(in)).position().offset()).isEqualTo(1);
  }

  @Test
  void aStandbyPreparesItsConsumerWhileAnOffsetIsUnstable() {
    var in = testCluster.createTopic(1);
    var out = testCluster.createTopic(1);
    owner(in, "a").copyAll(out);
    var standby = start("standby", in);

    assertThatCode(() -> standby.clientFactory.prepareConsumer().close(TIMEOUT))
        .doesNotThrowAnyException();
  }

  @Test
  void aPausedPartitionReturnsNoRecords() {
    var in = testCluster.createTopic(1);
    var partitions = Set.of(firstPartition(in), new Partition("not-assigned", 7));
    var testGroupMember = start("pod", in).open();
    testGroupMember.pollUntil(() -> haveEach(1, testGroupMember));

    testGroupMember.consumer.pause(partitions);
    testCluster.write(firstPartition(in), "a");
    for (int i = 0; i < 10; i++) {
      testGroupMember.poll();
    }
    var whilePaused = testGroupMember.values();
    testGroupMember.consumer.resume(partitions);
    testGroupMember.fetch(1);

    assertThat(whilePaused).isEmpty();
  }

  @Test
  void continuesAtTheNewPosition() {
    var in = testCluster.createTopic(1);
    var testGroupMember = owner(in, "a", "b", "c");

    testGroupMember.consumer.seek(firstPartition(in), Position.at(1));
    testGroupMember.fetch(5);

    assertThat(testGroupMember.values()).containsExactly("a", "b", "c", "b", "c");
  }

  @Test
  void reportsAMissingTopicAndReadsTheOthers() {
    var in = testCluster.createTopic(1);
    testCluster.write(firstPartition(in), "a");
    var none = start("none", "absent");
    var half = start("half", in, "absent");

    var missing = failure(() -> none.clientFactory.openConsumer(none));
    half.open().fetch(1);

    assertThat(missing.kind()).isEqualTo(FailureKind.TOPIC_MISSING);
    assertThat(missing).hasMessageContaining("absent");
    assertThat(half.values()).containsExactly("a");
    assertThat(half.clientFactory.topicExists(in)).isTrue();
    assertThat(half.clientFactory.topicExists("absent")).isFalse();
  }

  private static long at(TestGroupMember testGroupMember, String in) {
    var position = testGroupMember.positions.get(firstPartition(in));
    return position == null ? -1 : position.offset();
  }
}
