package io.hamstring.recovery.state;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.AdaptiveTimeout;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.client.ReadLimits;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.partition.ChangelogTail;
import io.hamstring.recovery.partition.PartitionState;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;

/**
 * Checks whether Kafka still has the committed offset of a store whose changelog was truncated. If
 * the offset was rolled back too, the state in Kafka is consistent, and the worker must restart
 * from there. Used by the loop thread only.
 */
final class OffsetCheck {

  private static final Duration MIN_TIMEOUT = Duration.ofSeconds(5);

  private final PartitionState partition;
  private final LoopContext context;
  private final AdaptiveTimeout confirmationTimeout = new AdaptiveTimeout(MIN_TIMEOUT);

  /** The expected tail of the changelog that appears truncated; null while no check is pending. */
  private ChangelogTail truncated;

  /** The store's committed offset when the check was requested. */
  private Position own;

  private long requestNumber;
  private boolean isDue;
  private OffsetSnapshot answer;
  private long answeredAt;

  OffsetCheck(PartitionState partition, LoopContext context) {
    this.partition = partition;
    this.context = context;
  }

  /**
   * Requests a single check. If it gets no response, the next changelog check detects the
   * truncation again.
   */
  void request() {
    if (truncated != null) {
      // A check is already running, and restarting it would discard the responses of slow brokers.
      return;
    }
    requestNumber++;
    truncated = partition.checkpoint.tail().orElse(null);
    own = partition.offset.committed();
    isDue = true;
    answer = null;
  }

  /**
   * Continues a pending check.
   *
   * @throws KafkaCallException if the worker must release its partitions
   */
  void advance(ConsumerClient consumer) {
    if (truncated == null) {
      return;
    }
    if (!truncated.equals(partition.checkpoint.tail().orElse(null))) {
      // A changelog write has settled whether the changelog was truncated, so the check is
      // obsolete.
      truncated = null;
    } else if (!Objects.equals(own, partition.offset.committed())) {
      // The worker has just committed the store's offset.
      confirm();
    } else if (answer != null) {
      compareWithCoordinator(consumer);
    } else if (isDue) {
      ask(consumer);
    }
  }

  private void ask(ConsumerClient consumer) {
    isDue = false;
    long number = requestNumber;
    var limits =
        new ReadLimits(AdaptiveTimeout.after(consumer.lastReadTime(), MIN_TIMEOUT), Duration.ZERO);
    context.request(
        () -> consumer.readOffsets(Set.of(partition.partition), limits),
        (snapshot, failure) -> {
          if (number != requestNumber) {
            return;
          }
          if (failure == null && !snapshot.unstable().contains(partition.partition)) {
            answer = snapshot;
            answeredAt = context.nanos();
          } else {
            truncated = null;
          }
        });
  }

  /**
   * Confirms the offset with the member's own coordinator. A stale offset from a former coordinator
   * would make the worker discard the only complete store.
   */
  private void compareWithCoordinator(ConsumerClient consumer) {
    var inKafka = answer.committed().get(partition.partition);
    var response = consumer.committedOffsets(Set.of(partition.partition));
    if (response.isPresent() && Objects.equals(inKafka, response.get().get(partition.partition))) {
      found(inKafka);
    } else if (response.isPresent()) {
      truncated = null;
    } else if (context.nanos() - answeredAt > confirmationTimeout.get().toNanos()) {
      confirmationTimeout.timedOut();
      truncated = null;
    }
  }

  private void found(CommittedOffset inKafka) {
    if (partition.offset.isAheadOf(inKafka)) {
      var detail =
          "the committed offset of %s went back from %d to %d, and so did its changelog; the worker joins its group again and continues there"
              .formatted(partition.partition, own.offset(), inKafka.position().offset());
      throw new KafkaCallException(FailureKind.MEMBERSHIP_LOST, detail, null);
    }
    confirm();
  }

  private void confirm() {
    truncated = null;
    partition.changelogTruncated();
  }
}
