package io.hamstring.recovery.failure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.Call;
import io.hamstring.recovery.partition.CallOutcome;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.partition.TestPartitions;
import io.hamstring.recovery.simulation.SimulatedRecord;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** After an abort, the records in front of a failing one are processed again. */
public class OutageEvidenceTest {

  private static final Partition IN = new Partition("in", 0);
  private static final Duration TOLERANCE = Duration.ofMinutes(2);

  private final InputRecord earlier = record(1, "ada");
  private final InputRecord later = record(2, "ada");
  private final InputRecord otherKey = record(3, "bob");
  private final AssignedPartitions partitions = TestPartitions.create(8, false);
  private final OutageEvidence evidence = new OutageEvidence(partitions, TOLERANCE, false, 0);
  private final PartitionState partition;
  private long now;

  OutageEvidenceTest() {
    partitions.add(Set.of(IN), Instant.EPOCH);
    partition = partitions.find(IN).orElseThrow();
  }

  @Test
  void anEarlierRecordThatFailsAgainKeepsTheProofAgainstALaterOne() {
    failsWithProof(earlier, "A");
    assertThat(failsWithProof(later, "B")).isFalse();
    succeeds(otherKey);
    assertThat(failsWithProof(later, "B")).isTrue();

    assertThat(failsWithProof(earlier, "A")).isFalse();

    assertThat(failsWithProof(later, "B")).isTrue();
  }

  @Test
  void anEarlierRecordGetsItsOwnProof() {
    failsWithProof(later, "B");
    assertThat(failsWithProof(earlier, "A")).isFalse();

    succeeds(otherKey);

    assertThat(failsWithProof(earlier, "A")).isTrue();
  }

  @Test
  void anEarlierRecordWithTheSameExceptionSharesTheProof() {
    failsWithProof(earlier, "A");
    succeeds(otherKey);

    assertThat(failsWithProof(later, "A")).isTrue();
    assertThat(failsWithProof(earlier, "A")).isTrue();
  }

  @Test
  void aSuccessEndsOnlyTheFailuresUpToItsRecord() {
    failsWithProof(later, "B");
    failsWithProof(earlier, "A");

    succeeds(earlier);
    assertThat(failsWithProof(later, "B")).isTrue();

    succeeds(later);
    assertThat(partition.failures().runs).isEmpty();
  }

  @Test
  void aKeyIsForgottenAfterTheTolerance() {
    failsWithProof(later, "B");
    failsWithProof(earlier, "A");

    evidence.expire(now + TOLERANCE.toNanos() + 1);

    assertThat(partition.failures().runs).isEmpty();
  }

  private boolean failsWithProof(InputRecord record, String exception) {
    return evidence.isAtFault(partition, start(record), record, exception, ++now);
  }

  private void succeeds(InputRecord record) {
    var parts = List.of(new CallOutcome.Part(1, new Result.Builder().build(), false));
    evidence.callEnded(partition, start(record), new CallOutcome(parts, null, 0, true, 0));
  }

  private Call start(InputRecord record) {
    var call = TestPartitions.startedCall(record, ++now);
    evidence.callStarted(call);
    return call;
  }

  private static InputRecord record(long offset, String key) {
    return new SimulatedRecord(IN, offset, ("key-" + key).getBytes(UTF_8));
  }
}
