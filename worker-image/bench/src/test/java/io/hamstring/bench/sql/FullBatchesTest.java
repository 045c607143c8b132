package io.hamstring.bench.sql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

class FullBatchesTest {

  @Test
  void fillsTheBatchesOfEachPartitionAcrossPolls() {
    var batches = new FullBatches(3, 100);

    assertThat(add(batches, 0, "a", "b")).isEmpty();
    assertThat(add(batches, 1, "x", "y")).isEmpty();
    assertThat(add(batches, 0, "c", "d", "e", "f", "g")).containsExactly("abc", "def");
    assertThat(add(batches, 1, "z")).containsExactly("xyz");
  }

  @Test
  void returnsIncompleteBatchesOnceAtTheEnd() {
    var batches = new FullBatches(2, 4);

    assertThat(add(batches, 0, "a")).isEmpty();
    assertThat(add(batches, 1, "x", "y", "z")).containsExactlyInAnyOrder("a", "xy", "z");
    assertThat(add(batches, 0)).isEmpty();
  }

  private static List<String> add(FullBatches batches, int partition, String... values) {
    var polled =
        Stream.of(values)
            .map(
                value ->
                    new ConsumerRecord<>("in", partition, 0, new byte[0], value.getBytes(UTF_8)))
            .toList();
    return batches.add(polled).stream()
        .map(batch -> batch.stream().map(value -> new String(value, UTF_8)).collect(joining()))
        .toList();
  }
}
