package io.hamstring.recovery.simulation;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.partition.ChangelogUpdate;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import java.util.List;
import java.util.function.Predicate;

/** Reads the committed records of a changelog. */
record SimulatedChangelogReader(SimulatedClientFactory client) implements ChangelogReader {

  /** A topic with a lower limit is like one whose settings the worker may not read. */
  private static final int MAX_REQUEST_BYTES = 1 << 20;

  @Override
  public Topic check(Partition changelog) {
    client.call();
    if (!client.kafka.topics.partitions(List.of(changelog.topic())).contains(changelog)) {
      throw new KafkaCallException(FailureKind.TOPIC_MISSING, "create " + changelog, null);
    }
    var id = client.kafka.topics.id(changelog.topic()).orElseThrow();
    return new Topic(id, MAX_REQUEST_BYTES, null);
  }

  @Override
  public Progress read(Partition changelog, long from, Predicate<Entry> receiver) {
    client.call();
    var kafka = client.kafka;
    if (kafka.hasHangingTransaction(changelog)) {
      throw new KafkaCallException(FailureKind.TRANSPORT_LOST, changelog + " is blocked", null);
    }
    kafka.changelogReads++;
    var records = kafka.changelog(changelog);
    long end = Math.min(records.size(), from + kafka.changelogRecordsPerTurn);
    long position = from;
    while (position < end && receiver.test(entryOf(position, records.get((int) position)))) {
      position++;
    }
    kafka.changelogRecordsRead += position - from;
    boolean isThrottled = end < records.size() && kafka.changelogRecordsPerTurn > 0;
    return new Progress(position, records.size(), isThrottled);
  }

  private static Entry entryOf(long offset, OutputRecord record) {
    return ChangelogUpdate.entry(
        offset,
        record.key(),
        record.value(),
        name ->
            record.headers().stream()
                .filter(header -> header.name().equals(name))
                .map(RecordHeader::value)
                .findFirst()
                .orElse(null));
  }

  @Override
  public void close() {
    // It has no connections.
  }
}
