package io.hamstring.kafka.internals;

import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/**
 * Measures the records of a partition without allocating them. A consumer cannot do that: it
 * allocates each record before its caller sees it, and it never reveals where a batch ends. This
 * class links only with kafka-clients 4.4. Not thread-safe.
 */
public final class BatchScanner {

  /** The versions of Fetch that support transactions and identify a topic by its name. */
  private static final int OLDEST_VERSION = 4;

  private static final int NEWEST_VERSION = 12;
  private static final int FETCH_BYTES = 1 << 20;

  /** More than a worker fetches ahead of its committed offset. */
  private static final long MAX_OFFSETS = 100_000;

  private static final Duration MAX_TIME = Duration.ofSeconds(2);

  private final RequestSender sender;

  /**
   * A committed record batch that contains an oversized record.
   *
   * @param readableEnd the offset after the previous batch, or where the scan began. A fetch from
   *     here returns the oversized batch.
   * @param offset the batch's first offset, or where the scan began if that is higher
   * @param endOffset the offset after the batch
   * @param recordBytes the size of the oversized record
   */
  public record Finding(long readableEnd, long offset, long endOffset, int recordBytes) {}

  BatchScanner(RequestSender sender) {
    this.sender = sender;
  }

  /** Finds the first batch from {@code start} on that has a record above {@code maxBytes}. */
  public Optional<Finding> scan(Partition partition, long start, long maxBytes) {
    long deadline = System.nanoTime() + MAX_TIME.toNanos();
    long next = start;
    long fetchedFrom;
    do {
      fetchedFrom = next;
      var response = fetch(partition, next);
      var aborted = new AbortedTransactions(response);
      for (var batch : ((MemoryRecords) response.records()).batches()) {
        int largest = aborted.hidesRecordsOf(batch) ? 0 : largestRecordOf(batch);
        if (largest > maxBytes) {
          long offset = Math.max(next, batch.baseOffset());
          return Optional.of(new Finding(next, offset, batch.nextOffset(), largest));
        }
        next = batch.nextOffset();
      }
    } while (next > fetchedFrom && next - start < MAX_OFFSETS && System.nanoTime() - deadline < 0);
    return Optional.empty();
  }

  /**
   * Whether the offset belongs to a transaction marker or an aborted record. A consumer cannot tell
   * these from a record that compaction has removed.
   */
  public boolean isUncommitted(Partition partition, long offset) {
    var response = fetch(partition, offset);
    var batches = ((MemoryRecords) response.records()).batches().iterator();
    if (!batches.hasNext()) {
      return false;
    }
    var batch = batches.next();
    return batch.baseOffset() <= offset && new AbortedTransactions(response).hidesRecordsOf(batch);
  }

  private FetchResponseData.PartitionData fetch(Partition partition, long offset) {
    var wanted =
        new FetchRequestData.FetchPartition()
            .setPartition(partition.number())
            .setFetchOffset(offset)
            .setPartitionMaxBytes(FETCH_BYTES);
    var topic =
        new FetchRequestData.FetchTopic()
            .setTopic(partition.topic())
            .setPartitions(List.of(wanted));
    var request =
        new FetchRequestData()
            .setIsolationLevel(IsolationLevel.READ_COMMITTED.id())
            .setMaxBytes(FETCH_BYTES)
            .setTopics(List.of(topic));
    var response = (FetchResponseData) sender.send(request, OLDEST_VERSION, NEWEST_VERSION);
    Errors.forCode(response.errorCode()).maybeThrow();
    var fetched = response.responses().getFirst().partitions().getFirst();
    Errors.forCode(fetched.errorCode()).maybeThrow();
    return fetched;
  }

  private static int largestRecordOf(MutableRecordBatch batch) {
    int largest = 0;
    try (var records = batch.skipKeyValueIterator(BufferSupplier.NO_CACHING)) {
      while (records.hasNext()) {
        largest = Math.max(largest, records.next().sizeInBytes());
      }
    }
    return largest;
  }

  /** Follows the aborted transactions through the batches of one response, in order. */
  private static final class AbortedTransactions {

    private final List<FetchResponseData.AbortedTransaction> unended = new ArrayList<>();

    AbortedTransactions(FetchResponseData.PartitionData response) {
      Optional.ofNullable(response.abortedTransactions()).ifPresent(unended::addAll);
    }

    /** Whether a consumer passes the batch without reading its records. */
    boolean hidesRecordsOf(MutableRecordBatch batch) {
      var own =
          unended.stream()
              .filter(one -> one.producerId() == batch.producerId())
              .filter(one -> one.firstOffset() <= batch.lastOffset())
              .toList();
      if (batch.isControlBatch()) {
        unended.removeAll(own);
        return true;
      }
      return batch.isTransactional() && !own.isEmpty();
    }
  }
}
