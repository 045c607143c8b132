package io.hamstring.recovery.simulation;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.recovery.simulation.ResponseTimes.Request;
import io.hamstring.stage.Partition;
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
    client.awaitResponse(Request.CHANGELOG);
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
    return new Topic(client.knowsChangelogIds ? id : "", MAX_REQUEST_BYTES, null);
  }

  @Override
  public Map<Partition, LogEnd> logEnds(Set<Partition> changelogs) {
    var leaders = client.kafka.staleLeaders;
    var ends = new TreeMap<Partition, LogEnd>();
    changelogs.forEach(
        changelog ->
            ends.put(
                changelog, leaders.staleEnd(changelog).orElse(leaders.changelogEnd(changelog))));
    ends.keySet().removeAll(client.kafka.transactions.logs.withoutLeader);
    return ends;
  }

  @Override
  public Map<Partition, LogEnd> verifiedLogEnds(Set<Partition> changelogs) {
    client.awaitResponse(Request.LOG_END_VERIFICATION);
    var leaders = client.kafka.staleLeaders;
    var ends = leaders.verify(changelogs, leaders::changelogEnd);
    client.knowsChangelogLeaders = !ends.isEmpty();
    return ends;
  }

  @Override
  public Map<Partition, Read> read(Map<Partition, Cursor> cursors, BooleanSupplier othersWait) {
    client.call();
    client.awaitResponse(Request.CHANGELOG);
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
    var log = kafka.changelogPartition(changelog);
    long end =
        kafka
            .staleLeaders
            .staleEnd(changelog)
            .filter(stale -> !client.knowsChangelogLeaders)
            .map(LogEnd::offset)
            .orElse(log.end());
    var progress = deliver(log, from, Math.min(end, log.end()), receiver);
    log.wasRead(from, progress.position());
    return progress;
  }

  private Progress deliver(SimulatedChangelog log, long from, long end, Predicate<Entry> receiver) {
    var kafka = client.kafka;
    int delivered = 0;
    for (var entries = log.entriesFrom(from).iterator(); entries.hasNext(); delivered++) {
      var entry = entries.next();
      if (entry.offset() >= end) {
        break;
      }
      if (delivered == kafka.changelogRecordsPerTurn) {
        return delivered > 0
            ? new Progress(entry.offset(), Stop.THROTTLED)
            : new Progress(from, Stop.TIME_OVER);
      }
      if (!receiver.test(entry)) {
        return new Progress(entry.offset(), Stop.EARLY);
      }
      kafka.changelogRecordsRead++;
    }
    return new Progress(end, Stop.END);
  }

  @Override
  public void close() {
    // It has no connections.
  }
}
