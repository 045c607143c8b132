package io.hamstring.recovery.simulation;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.partition.ChangelogUpdate;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Reads the committed records of a changelog. */
record SimulatedChangelogReader(SimulatedClientFactory client) implements ChangelogReader {

  /** A topic with a lower limit is like one whose settings the worker may not read. */
  private static final int MAX_REQUEST_BYTES = 1 << 20;

  @Override
  public Map<Partition, Check> check(Set<Partition> changelogs) {
    client.call();
    var results = new TreeMap<Partition, Check>();
    changelogs.forEach(changelog -> results.put(changelog, check(changelog)));
    return results;
  }

  private Check check(Partition changelog) {
    if (!client.kafka.topics.partitions(List.of(changelog.topic())).contains(changelog)) {
      return new Failure(
          new KafkaCallException(FailureKind.TOPIC_MISSING, "create " + changelog, null));
    }
    var id = client.kafka.topics.id(changelog.topic()).orElseThrow();
    return new Topic(id, MAX_REQUEST_BYTES, null);
  }

  @Override
  public Map<Partition, Read> read(Map<Partition, Cursor> cursors, BooleanSupplier othersWait) {
    client.call();
    var results = new TreeMap<Partition, Read>();
    cursors.forEach(
        (changelog, cursor) ->
            results.put(changelog, read(changelog, cursor.from(), cursor.receiver())));
    return results;
  }

  private Read read(Partition changelog, long from, Predicate<Entry> receiver) {
    var kafka = client.kafka;
    if (kafka.hasHangingTransaction(changelog)) {
      return new Failure(
          new KafkaCallException(FailureKind.TRANSPORT_LOST, changelog + " is blocked", null));
    }
    kafka.changelogReads++;
    var records = kafka.changelog(changelog);
    long end = Math.min(records.size(), from + kafka.changelogRecordsPerTurn);
    long position = from;
    while (position < end && receiver.test(entryOf(position, records.get((int) position)))) {
      position++;
    }
    kafka.changelogRecordsRead += position - from;
    if (position >= records.size()) {
      return new Progress(position, Stop.END);
    }
    var atLimit = kafka.changelogRecordsPerTurn > 0 ? Stop.THROTTLED : Stop.TIME_OVER;
    return new Progress(position, position < end ? Stop.EARLY : atLimit);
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
