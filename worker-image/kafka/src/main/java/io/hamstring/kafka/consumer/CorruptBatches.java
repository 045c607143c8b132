package io.hamstring.kafka.consumer;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.client.UnreadableRecords;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the records that a corrupt batch makes unreadable. The client says only where the batch
 * begins, and fails on each poll until it reads from another offset. So this class tries later
 * offsets, first in growing steps and then by bisection, until it has found the end of the batch.
 * Other partitions are read meanwhile.
 */
final class CorruptBatches {

  private final Consumer<byte[], byte[]> consumer;
  private final Map<TopicPartition, Search> searches = new HashMap<>();

  CorruptBatches(Consumer<byte[], byte[]> consumer) {
    this.consumer = consumer;
  }

  /**
   * Whether a poll failed because of a corrupt batch. If so, the next poll continues the search.
   */
  boolean handle(RuntimeException failure) {
    var corrupt = KafkaErrorClassifier.partitionOf(failure, consumer.assignment());
    if (corrupt.isEmpty()) {
      return false;
    }
    var partition = corrupt.get();
    long position = consumer.position(partition);
    var search = searches.get(partition);
    boolean isCorruption = KafkaErrorClassifier.isCorruption(failure);
    if (!isCorruption && (search == null || search.isLastCheck)) {
      if (search == null) {
        return false;
      }
      searches.remove(partition);
      consumer.seek(partition, search.start);
      return true;
    }
    var batch = KafkaErrorClassifier.offsetOfWrongChecksum(failure);
    if (search == null) {
      var lag = consumer.currentLag(partition);
      if (lag.isEmpty()) {
        // The client asks for the end of the log now; a later poll fails here again.
        return true;
      }
      search = new Search(position, position + lag.getAsLong(), batch, failure.getMessage());
      searches.put(partition, search);
    } else if (search.dropsFetched) {
      search.dropsFetched = false;
    } else {
      search.failedAt(position, isCorruption && batch.equals(search.batch));
    }
    consumer.seek(partition, search.dropsFetched ? search.readable : search.next);
    return true;
  }

  /** Forgets partitions that were moved or reassigned. */
  void forget(Collection<TopicPartition> partitions) {
    searches.keySet().removeAll(partitions);
  }

  /** Continues the searches and replaces what was read for them. */
  PollResult update(PollResult pollResult) {
    if (searches.isEmpty()) {
      return pollResult;
    }
    var records = new HashMap<Partition, List<InputRecord>>(pollResult.records());
    var positions = new HashMap<Partition, Position>(pollResult.positions());
    for (var entry : Map.copyOf(searches).entrySet()) {
      var partition = KafkaTypeConverter.fromKafka(entry.getKey());
      var search = entry.getValue();
      var position = pollResult.positions().get(partition);
      if (search.dropsFetched) {
        search.dropsFetched = false;
        consumer.seek(entry.getKey(), search.next);
      } else if (!search.isDone && position != null && position.offset() > search.next) {
        if (search.isLastCheck) {
          // The batch is good after all: it was damaged on its way.
          searches.remove(entry.getKey());
          continue;
        }
        search.succeeded();
        consumer.seek(entry.getKey(), search.next);
      }
      records.remove(partition);
      positions.remove(partition);
      if (search.isDone) {
        searches.remove(entry.getKey());
        consumer.seek(entry.getKey(), search.next);
        records.put(partition, List.of(search.result(partition)));
        positions.put(partition, Position.at(search.next));
      }
    }
    return new PollResult(records, positions, pollResult.outOfRange());
  }

  /**
   * The search for the end of one batch. At the end it reads the batch once more, which may have
   * been damaged on its way. Before, the client would return what it has already fetched.
   */
  private static final class Search {

    private final long start;
    private final String reason;

    /**
     * The first offset of the batch, if the client names it. Otherwise each offset is tried,
     * because a larger step could pass good records and end in another corrupt batch.
     */
    private final OptionalLong batch;

    /** The last offset that is known to be in the corrupt batch. */
    private long corrupt;

    /** The first offset after it that can be read, as far as known. */
    private long readable;

    private long step = 1;
    private boolean isLastCheck;
    private boolean isDone;

    /**
     * Whether the next poll only makes the client drop the batch, which it does when it reads from
     * another offset. Otherwise a single record at the end of the log would not be fetched again.
     */
    private boolean dropsFetched;

    /** The offset to read from. */
    private long next;

    Search(long start, long end, OptionalLong batch, String reason) {
      this.batch = batch;
      this.start = start;
      this.corrupt = start;
      this.readable = end;
      this.reason = reason;
      choose();
      this.dropsFetched = isLastCheck;
    }

    void failedAt(long position, boolean isSameBatch) {
      if (isLastCheck) {
        isDone = true;
        next = readable;
      } else if (position > next || !isSameBatch) {
        succeeded();
      } else {
        corrupt = next;
        choose();
      }
    }

    void succeeded() {
      readable = next;
      choose();
    }

    private void choose() {
      isLastCheck = corrupt + 1 >= readable;
      next = isLastCheck ? start : corrupt + Math.min(step, (readable - corrupt) / 2);
      step *= batch.isPresent() ? 2 : 1;
    }

    UnreadableRecords result(Partition partition) {
      return new UnreadableRecords(
          partition,
          start,
          readable,
          System.currentTimeMillis(),
          ProblemCode.CORRUPT_BATCH,
          "corrupt batch: the records from offset "
              + start
              + " to "
              + (readable - 1)
              + " cannot be read: "
              + reason);
    }
  }
}
