package io.hamstring.kafka.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.kafka.consumer.KafkaInputRecord;
import io.hamstring.recovery.client.OutputRecordRejectedException;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

/** The producer's metadata shows two partitions, and each lookup takes the next response. */
class OutputPartitionsTest {

  private final Queue<Integer> responses = new ArrayDeque<>();
  private final OutputPartitions partitions =
      new OutputPartitions(topic -> 2, this::nextResponse, Duration.ZERO);

  private int nextResponse(String topic) {
    if (responses.isEmpty()) {
      throw new TimeoutException("no response for " + topic);
    }
    return responses.remove();
  }

  private void send(int partition) {
    var fetched = new ConsumerRecord<>("in", 0, 0, new byte[0], new byte[0]);
    var source = new KafkaInputRecord(new Partition("in", 0), new AtomicReference<>("id"), fetched);
    partitions.require(
        new OutputRecord("out", null, null, List.of(), source, 0).withPartition(partition));
  }

  @Test
  void aKnownPartitionNeedsNoLookup() {
    responses.add(2);

    List.of(OutputRecord.ANY_PARTITION, 0, 1).forEach(this::send);

    assertThat(responses).hasSize(1);
  }

  @Test
  void aNewPartitionIsAcceptedAlthoughTheFirstBrokerLags() {
    responses.addAll(List.of(2, 3, 3, 4));

    List.of(2, 2, 3).forEach(this::send);

    assertThat(responses).isEmpty();
  }

  @Test
  void eachRejectionHasALookupOfItsOwnButOnlyTheFirstOneWaits() {
    responses.addAll(List.of(2, 2, 2));

    assertThatThrownBy(() -> send(5)).isInstanceOf(OutputRecordRejectedException.class);
    assertThatThrownBy(() -> send(6)).isInstanceOf(OutputRecordRejectedException.class);
    assertThatThrownBy(() -> send(5)).isInstanceOf(TimeoutException.class);
  }
}
