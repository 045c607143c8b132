package io.hamstring.recovery.state;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.partition.PartitionState;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;

/**
 * Asks whether Kafka still has the offset of a store whose changelog was truncated. If the offset
 * went back too, Kafka's state is the right one, and the worker has to start from there. Used by
 * the loop thread only.
 */
final class OffsetCheck {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final PartitionState partition;
  private final LoopContext context;
  private boolean isDue;
  private KafkaCallException wentBack;

  OffsetCheck(PartitionState partition, LoopContext context) {
    this.partition = partition;
    this.context = context;
  }

  /** Asks once. Without an answer, the next check of the changelog finds the truncation again. */
  void request() {
    isDue = true;
  }

  /**
   * @throws KafkaCallException if the worker has to give up its partitions
   */
  void advance(ConsumerClient consumer) {
    if (wentBack != null) {
      throw wentBack;
    }
    if (!isDue) {
      return;
    }
    isDue = false;
    var name = partition.partition;
    var own = partition.offset.committed();
    var tail = partition.checkpoint.tail();
    context.request(
        () -> consumer.readOffsets(Set.of(name), TIMEOUT),
        (snapshot, failure) -> {
          boolean isCurrent =
              tail.isPresent()
                  && tail.equals(partition.checkpoint.tail())
                  && Objects.equals(own, partition.offset.committed());
          if (failure == null && isCurrent && !snapshot.unstable().contains(name)) {
            found(snapshot.committed().get(name));
          }
        });
  }

  private void found(CommittedOffset inKafka) {
    if (partition.offset.isAheadOf(inKafka)) {
      var detail =
          "the committed offset of %s went back from %d to %d, and so did its changelog; the worker joins its group again and continues there"
              .formatted(
                  partition.partition, partition.offset.stateOffset(), inKafka.position().offset());
      wentBack = new KafkaCallException(FailureKind.MEMBERSHIP_LOST, detail, null);
    } else {
      partition.changelogTruncated();
    }
  }
}
