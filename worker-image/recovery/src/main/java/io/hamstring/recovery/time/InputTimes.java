package io.hamstring.recovery.time;

import io.hamstring.contract.records.TimeHeader;
import io.hamstring.contract.report.TimeReport.Awaited;
import io.hamstring.contract.report.TimeReport.StageTime;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.contract.settings.TimeChain.Upstream;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.TimeReader;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Derives the progress of input partitions from the clock and from the upstream stages. It takes a
 * time, and <em>then</em> reads the high watermarks, so that all earlier records are below them.
 * Used by the loop thread only.
 */
final class InputTimes {

  /** Each stage of a chain adds up to this much delay, and commits this often while it is idle. */
  static final Duration INTERVAL = Duration.ofMillis(500);

  private final LoopContext context;
  private final RepeatedRead read;
  private final Map<String, TimeHeader> trustedHeaders = new HashMap<>();
  private TimeChain chain = TimeChain.NONE;
  private Map<Upstream, PublishedTimes> upstream = Map.of();

  /** The high watermarks of the latest read. */
  private final Map<PartitionState, Long> ends = new HashMap<>();

  /** The partitions for which the latest read failed. */
  private final Set<PartitionState> unread = new HashSet<>();

  private record Reading(Map<Upstream, PublishedTimes> upstream, Map<Partition, Long> ends) {}

  InputTimes(LoopContext context) {
    this.context = context;
    this.read = new RepeatedRead(context);
  }

  void configure(TimeChain next) {
    chain = next;
    trustedHeaders.clear();
    next.upstream()
        .forEach(writer -> trustedHeaders.put(writer.topic(), new TimeHeader(writer.topic())));
    read.expedite();
  }

  /** The reader of a topic's time headers; null for a source, whose headers are not trusted. */
  TimeHeader trustedHeader(String topic) {
    return trustedHeaders.get(topic);
  }

  /** Notes the times in the headers, which let a backlog advance before its end is reached. */
  void fetched(PartitionState partition, List<InputRecord> records) {
    var header = trustedHeader(partition.partition.topic());
    if (header == null || records.isEmpty()) {
      return;
    }
    long latest = Math.max(TimeHeader.NO_TIME, partition.progress.at(records.getFirst().offset()));
    for (var record : records) {
      var value = record.header(TimeHeader.NAME);
      long time = header.isValid(value) ? TimeHeader.time(value) : TimeHeader.NO_TIME;
      if (time > latest) {
        latest = time;
        partition.progress.mark(record.offset(), time);
      } else if (time < latest && time > TimeHeader.NO_TIME) {
        partition.timers.input.outOfOrderAt(record.offset());
      }
    }
  }

  /** The limit of a source's median timestamp, so that records from the future move no time. */
  long latestMedian() {
    return chain.finalTime().isPresent() ? Long.MAX_VALUE : context.now().toEpochMilli();
  }

  long nanosUntilDue() {
    return read.nanosUntilDue(INTERVAL);
  }

  /** Starts a read for the partitions whose position is known. */
  void read(TimeReader reader, Collection<PartitionState> partitions) {
    var positions = new HashMap<PartitionState, Long>();
    var names = new HashSet<Partition>();
    for (var partition : partitions) {
      if (!partition.isNew() && partition.input.position() != null) {
        positions.put(partition, partition.input.position().offset());
        names.add(partition.partition);
      }
    }
    var asked = chain;
    var known = upstream;
    long clock = asked.finalTime().orElse(context.now().toEpochMilli());
    read.start(
        () -> {
          var times = new HashMap<Upstream, PublishedTimes>();
          for (var writer : asked.upstream()) {
            var earlier = known.getOrDefault(writer, PublishedTimes.UNKNOWN);
            times.put(writer, earlier.readAgain(reader, writer.group(), writer.inputs()));
          }
          return new Reading(times, highWatermarks(reader, names));
        },
        reading -> apply(reading, asked, clock, positions));
  }

  private static Map<Partition, Long> highWatermarks(TimeReader reader, Set<Partition> partitions) {
    try {
      return reader.highWatermarks(partitions);
    } catch (KafkaCallException _) {
      // The report says that the partitions wait for Kafka, and the consumer reports the cause.
      return Map.of();
    }
  }

  private void apply(
      Reading reading, TimeChain asked, long clock, Map<PartitionState, Long> positions) {
    upstream = reading.upstream;
    var times = new HashMap<String, Long>();
    asked.sources().forEach(topic -> times.put(topic, clock));
    upstream.forEach(
        (writer, published) -> {
          if (published.failure() == null) {
            times.put(writer.topic(), published.time());
          }
        });
    ends.clear();
    unread.clear();
    positions.forEach(
        (partition, position) -> {
          var end = reading.ends.get(partition.partition);
          var time = times.get(partition.partition.topic());
          // A log that ends before fetched records was truncated or recreated, and the partition is
          // about to move back.
          if (end == null || time == null || end < position) {
            unread.add(partition);
          } else {
            ends.put(partition, end);
            partition.progress.mark(end, time);
          }
        });
  }

  /** Whether the partition has unprocessed records, or may have. */
  boolean isBehind(PartitionState partition) {
    return partition.load().queued() > 0
        || partition.progress.nextOffset() < ends.getOrDefault(partition, Long.MAX_VALUE);
  }

  Awaited awaitedBy(PartitionState partition) {
    if (unread.contains(partition)) {
      return Awaited.KAFKA;
    }
    if (isBehind(partition)) {
      return Awaited.RECORDS;
    }
    return trustedHeader(partition.partition.topic()) == null ? Awaited.CLOCK : Awaited.UPSTREAM;
  }

  List<StageTime> report() {
    return chain.upstream().stream()
        .map(writer -> upstream.getOrDefault(writer, PublishedTimes.UNKNOWN).report(writer.stage()))
        .toList();
  }
}
