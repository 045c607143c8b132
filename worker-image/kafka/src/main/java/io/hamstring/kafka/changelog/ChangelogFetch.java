package io.hamstring.kafka.changelog;

import io.hamstring.kafka.admin.KafkaOffsetReader;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.recovery.client.ChangelogReader.Cursor;
import io.hamstring.recovery.client.ChangelogReader.Entry;
import io.hamstring.recovery.client.ChangelogReader.Failure;
import io.hamstring.recovery.client.ChangelogReader.Progress;
import io.hamstring.recovery.client.ChangelogReader.Read;
import io.hamstring.recovery.client.ChangelogReader.Stop;
import io.hamstring.recovery.client.OffsetSnapshot.Range;
import io.hamstring.recovery.partition.ChangelogUpdate;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Fetches changelog records for one call of {@link KafkaChangelogReader#read}. Each partition is
 * fetched as soon as its leader has reported the high watermark, so a slow leader does not block
 * the other partitions.
 */
final class ChangelogFetch {

  private static final Duration POLL = Duration.ofMillis(10);

  /**
   * How long fetching continues after one partition has finished, or after more partitions have
   * been queued for reading. Both wait for this call to return. The call does not return
   * immediately, because resuming the unfinished partitions in a new call costs round trips.
   */
  private static final Duration GRACE = Duration.ofMillis(250);

  private final Consumer<byte[], byte[]> consumer;
  private final Map<TopicPartition, OpenRead> open = new HashMap<>();
  private final Map<Partition, Read> results = new HashMap<>();
  private boolean isAwaited;

  private static final class OpenRead {
    private final TopicPartition partition;
    private final Predicate<Entry> receiver;
    private long position;

    /** The pending request for the partition's offset range; null once the end offset is known. */
    private Future<Range> awaitedRange;

    private long end;

    OpenRead(TopicPartition partition, Cursor cursor) {
      this.partition = partition;
      this.receiver = cursor.receiver();
      this.position = cursor.from();
    }
  }

  ChangelogFetch(Consumer<byte[], byte[]> consumer, Map<Partition, Cursor> cursors) {
    this.consumer = consumer;
    cursors.forEach(
        (changelog, cursor) -> {
          var partition = KafkaTypeConverter.toKafka(changelog);
          open.put(partition, new OpenRead(partition, cursor));
        });
  }

  Map<Partition, Read> run(ChangelogAdmin admin, BooleanSupplier othersWait) {
    admin
        .ranges(open.keySet())
        .forEach((partition, range) -> open.get(partition).awaitedRange = range);
    assignPaused();
    long start = System.nanoTime();
    long maxTime = admin.rangeTimeout().get().toNanos();
    long limit = maxTime;
    long leaderNanos = 0;
    while (!open.isEmpty() && System.nanoTime() - start < limit) {
      if (open.values().stream()
          .anyMatch(read -> read.awaitedRange != null && admin.hasLeader(read.partition))) {
        leaderNanos = System.nanoTime() - start;
      }
      poll();
      if (isAwaited || othersWait.getAsBoolean()) {
        limit = Math.min(limit, System.nanoTime() - start + GRACE.toNanos());
      }
    }
    if (limit == maxTime || open.values().stream().allMatch(read -> read.awaitedRange == null)) {
      admin.rangeTimeout().endedAfter(Duration.ofNanos(leaderNanos));
    }
    var stop = limit < maxTime ? Stop.EARLY : timeIsOver();
    List.copyOf(open.values()).forEach(read -> end(read, new Progress(read.position, stop)));
    return results;
  }

  /**
   * Assigns and pauses the partitions. The seek is skipped for a partition that is already at the
   * right position, which preserves its in-flight fetch.
   */
  private void assignPaused() {
    var earlier = consumer.assignment();
    consumer.assign(open.keySet());
    consumer.pause(open.keySet());
    // Seek the new partitions first, because the consumer reports positions only when every
    // partition has one.
    open.values().stream().filter(read -> !earlier.contains(read.partition)).forEach(this::seek);
    open.values().stream()
        .filter(read -> positionOf(read).orElse(-1) != read.position)
        .forEach(this::seek);
  }

  private void seek(OpenRead read) {
    consumer.seek(read.partition, read.position);
  }

  private void poll() {
    int assigned = open.size();
    try {
      var records = consumer.poll(POLL);
      records
          .partitions()
          .forEach(partition -> deliver(open.get(partition), records.records(partition)));
    } catch (OffsetOutOfRangeException deleted) {
      // Continue at the log start offset; the state checksum reveals whether anything is missing.
      consumer.seekToBeginning(deleted.partitions());
    }
    for (var read : List.copyOf(open.values())) {
      if (read.awaitedRange == null) {
        read.position = positionOf(read).orElse(read.position);
        endIfComplete(read);
      } else if (read.awaitedRange.isDone()) {
        begin(read);
      }
    }
    if (open.size() < assigned) {
      consumer.assign(open.keySet());
    }
  }

  private void begin(OpenRead read) {
    Range range;
    try {
      range = KafkaOffsetReader.await(read.awaitedRange);
    } catch (KafkaException failed) {
      end(read, new Failure(KafkaChangelogReader.unanswered(failed)));
      return;
    }
    read.awaitedRange = null;
    read.end = range.highWatermark();
    read.position = Math.min(read.position, read.end);
    if (read.position < range.start()) {
      read.position = range.start();
      seek(read);
    }
    consumer.resume(List.of(read.partition));
    endIfComplete(read);
  }

  private void deliver(OpenRead read, List<ConsumerRecord<byte[], byte[]>> records) {
    for (var record : records) {
      if (record.key() != null && !read.receiver.test(entryOf(record))) {
        end(read, new Progress(record.offset(), Stop.EARLY));
        return;
      }
      read.position = record.offset() + 1;
    }
  }

  private void endIfComplete(OpenRead read) {
    if (read.position >= read.end) {
      end(read, new Progress(read.position, Stop.END));
    }
  }

  private void end(OpenRead read, Read result) {
    open.remove(read.partition);
    results.put(KafkaTypeConverter.fromKafka(read.partition), result);
    isAwaited |= result instanceof Progress;
  }

  /**
   * The consumer's position, or empty while the consumer still has to query the partition's leader.
   */
  private OptionalLong positionOf(OpenRead read) {
    try {
      return OptionalLong.of(consumer.position(read.partition, Duration.ZERO));
    } catch (KafkaException failed) {
      if (KafkaErrorClassifier.isTimeout(failed)) {
        return OptionalLong.empty();
      }
      throw failed;
    }
  }

  /**
   * Determines whether the call ran out of time because of throttling. First collects the results
   * of the pending offset requests. They have the same timeout as the call, so a partition whose
   * leader did not respond ends with that request's failure.
   */
  private Stop timeIsOver() {
    open.values().stream().filter(read -> read.awaitedRange != null).toList().forEach(this::begin);
    boolean isThrottled =
        consumer.metrics().values().stream()
            .filter(metric -> metric.metricName().name().equals("fetch-throttle-time-max"))
            .anyMatch(metric -> metric.metricValue() instanceof Double millis && millis > 0);
    return isThrottled ? Stop.THROTTLED : Stop.TIME_OVER;
  }

  private static Entry entryOf(ConsumerRecord<byte[], byte[]> record) {
    return ChangelogUpdate.entry(
        record.offset(),
        record.key(),
        record.value(),
        name -> {
          var header = record.headers().lastHeader(name);
          return header == null ? null : header.value();
        });
  }
}
