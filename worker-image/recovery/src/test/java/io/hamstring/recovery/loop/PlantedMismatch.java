package io.hamstring.recovery.loop;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.simulation.ChangelogWriter;
import io.hamstring.recovery.simulation.SimulatedKafka;
import io.hamstring.stage.Partition;

/**
 * A partition whose changelog no longer matches its offset. Both must stay as they are until a
 * person decides.
 */
record PlantedMismatch(SimulatedKafka kafka, Partition partition, long offset, int changes) {

  static Partition changelogOf(Partition input) {
    return new Partition(ChangelogTopics.name("group", input.topic()), input.number());
  }

  /** Whether an earlier decision is not carried out yet; it would also cover a new mismatch. */
  static boolean isDecided(SimulatedKafka kafka, Partition partition) {
    return kafka
        .offset(partition)
        .flatMap(each -> ReplayMetadata.decisionIn(each.metadata(), each.position().offset()))
        .isPresent();
  }

  /** Writes a wrong key, or commits the offset as Kafka's tool does. No worker may be running. */
  static PlantedMismatch in(SimulatedKafka kafka, Partition partition) {
    var changelog = changelogOf(partition);
    long offset = kafka.committed(partition);
    if (kafka.random().nextBoolean()) {
      new ChangelogWriter(kafka, changelog)
          .write(("key" + kafka.now()).getBytes(UTF_8), new byte[1]);
    } else {
      kafka.setOffset(partition, offset);
    }
    return found(kafka, partition);
  }

  /** A mismatch that is there already. */
  static PlantedMismatch found(SimulatedKafka kafka, Partition partition) {
    int changes = kafka.changelog(changelogOf(partition)).size();
    return new PlantedMismatch(kafka, partition, kafka.committed(partition), changes);
  }

  void requireUntouched() {
    if (kafka.committed(partition) != offset
        || kafka.changelog(changelogOf(partition)).size() != changes) {
      throw new SimulationError(partition + " has continued without a decision about its state");
    }
  }

  boolean isReportedBy(SimulatedWorker worker) {
    return worker.processingLoop.report().partitions().stream()
        .filter(each -> each.partition() == partition.number() && each.waiting() != null)
        .anyMatch(each -> each.waiting().cause() == ProblemCode.STATE_MISMATCH);
  }

  /** Commits a decision, as the operator does. No worker may be running. */
  void decide(StateDecision decision) {
    var committed = kafka.offset(partition).orElse(new CommittedOffset(Position.at(offset), ""));
    var metadata =
        ReplayMetadata.decided(committed.metadata(), "d" + kafka.now(), decision, offset);
    kafka.setOffset(partition, new CommittedOffset(committed.position(), metadata));
  }
}
