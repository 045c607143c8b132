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
 * Checks whether a partition's committed offset was rolled back along with its truncated changelog.
 * If so, the state in Kafka takes precedence, and the worker must restart from that state. If not,
 * the worker rewrites the changelog from memory. Used by the loop thread only.
 */
final class OffsetCheck {

  private static final Duration MIN_TIMEOUT = Duration.ofSeconds(5);

  private final PartitionState partition;
  private final LoopContext context;
  private final AdaptiveTimeout confirmationTimeout = new AdaptiveTimeout(MIN_TIMEOUT);

  /**
   * The extent of the changelog as this worker knew it when it suspected the truncation. Null while
   * no check is pending.
   */
  private ChangelogTail truncated;

  /** The offset that this worker knew to be committed when the check was requested. */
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
   * Starts a check of the committed offset, unless one is pending. A check that gets no response is
   * not retried here. The next periodic changelog check detects the truncation again and requests a
   * new one.
   */
  void request() {
    if (truncated != null) {
      // A check is already pending. Do not restart it, because that would discard the responses of
      // slow brokers.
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
      // The changelog's known extent has changed since the check was requested, so cancel the
      // check. A write detects a truncation by itself, because it gets a lower offset than
      // expected.
      truncated = null;
    } else if (!Objects.equals(own, partition.offset.committed())) {
      // The worker has committed an offset since the check was requested, so Kafka's offset matches
      // the in-memory store and only the changelog is truncated.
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
   * Asks this member's group coordinator to confirm the offset in {@link #answer}, and acts on the
   * offset only if the two agree. The answer may have come from a former coordinator, whose stale
   * offset would make the worker discard the only complete copy of the store.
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
