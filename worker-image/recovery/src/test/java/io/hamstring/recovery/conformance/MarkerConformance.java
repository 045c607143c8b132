package io.hamstring.recovery.conformance;

import static io.hamstring.recovery.client.TransactionAdmin.GROUP_OFFSETS;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.OffsetSnapshot.Range;
import io.hamstring.recovery.client.TransactionAdmin;
import io.hamstring.recovery.client.TransactionAdmin.Outcome;
import io.hamstring.recovery.simulation.SimulatedRecord;
import io.hamstring.stage.Partition;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests transactions that end while one of their partitions has no leader. */
public abstract class MarkerConformance extends ConformanceTestBase {

  /** Creates a topic with one partition, which {@link #setLeaders} affects. */
  protected abstract String createTopicWithOneReplica();

  /** Takes the leaders of those topics away, or brings them back. */
  protected abstract void setLeaders(boolean arePresent);

  /** One outage serves all cases, because it takes long with real brokers. */
  @Test
  void aSkippedMarkerLeavesTheRecordsToTheProducersNextMarker() {
    var unrepaired = new Writer("unrepaired");
    var aborted = new Writer("aborted");
    var committed = new Writer("committed");

    setLeaders(false);
    unrepaired.member.producer.abortTransaction();
    committed.member.producer.commitTransaction();
    assertThat(unrepaired.admin.awaitOutcome()).isEqualTo(Outcome.ABORTED);
    assertThat(aborted.admin.awaitOutcome()).isEqualTo(Outcome.ABORTED);
    assertThat(committed.admin.awaitOutcome()).isEqualTo(Outcome.COMMITTED);
    assertThat(aborted.admin.ranges(Set.of(aborted.out), null)).isEmpty();
    assertFails(
        FailureKind.TRANSPORT_LOST,
        () -> aborted.admin.writeMarkers(Set.of(aborted.out), Outcome.ABORTED));
    setLeaders(true);

    assertThat(aborted.admin.written()).isEqualTo(Map.of(aborted.out, 0L));
    assertThat(aborted.range()).isEqualTo(new Range(0, 0, 1));
    assertThat(committed.range()).isEqualTo(new Range(0, 0, 1));
    aborted.admin.writeMarkers(Set.of(aborted.out, GROUP_OFFSETS), Outcome.ABORTED);
    committed.admin.writeMarkers(Set.of(committed.out), Outcome.COMMITTED);
    aborted.member.openProducer();
    for (var writer : new Writer[] {unrepaired, aborted}) {
      writer.send("second");
      writer.member.producer.commitTransaction();
    }
    assertThat(testCluster.values(unrepaired.out.topic())).containsExactly("first", "second");
    assertThat(testCluster.values(aborted.out.topic())).containsExactly("second");
    assertThat(testCluster.values(committed.out.topic())).containsExactly("first");
    for (var writer : new Writer[] {unrepaired, aborted, committed}) {
      writer.admin.disconnect();
    }
  }

  /** A producer with one acknowledged record in an open transaction. */
  private final class Writer {

    final Partition out = firstPartition(createTopicWithOneReplica());
    final TestGroupMember member;
    final TransactionAdmin admin;

    Writer(String pod) {
      member = start(pod, out.topic());
      member.openProducer();
      admin = member.producer.transactionAdmin().orElseThrow();
      send("first");
    }

    void send(String value) {
      member.producer.beginTransaction();
      var bytes = value.getBytes(StandardCharsets.UTF_8);
      var source = new SimulatedRecord(out, 0, bytes);
      member.producer.send(TestGroupMember.copy(out.topic(), source, bytes).withPartition(0));
      member.producer.flush();
    }

    Range range() {
      return admin.ranges(Set.of(out), null).get(out);
    }
  }
}
