package io.hamstring.bench.time;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.hamstring.bench.time.Events.Event;
import io.hamstring.bench.time.Events.Spread;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;

class SortCheckTest {

  private static final Events EVENTS =
      new Events(
          2_000,
          Events.MIN_SIZE,
          Instant.parse("2026-01-01T00:00:00Z"),
          Duration.ofMillis(200),
          Duration.ofMillis(20),
          Spread.UNEVEN);

  private static final List<Event> SORTED =
      IntStream.range(0, EVENTS.count())
          .mapToObj(EVENTS::get)
          .sorted(Comparator.comparingLong(Event::time).thenComparingInt(Event::partition))
          .toList();

  private final SortCheck check = new SortCheck(EVENTS);

  @Test
  void theLastSourcePartitionIsEmptyAndTheOthersAreNot() {
    assertThat(SORTED.stream().map(Event::partition).distinct())
        .containsExactlyInAnyOrder(0, 1, 2, 3, 4);
  }

  @Test
  void theOutputIsCompleteOnlyWithItsLastEvent() {
    SORTED.subList(0, SORTED.size() - 1).forEach(event -> check.accept(output(event)));
    assertThat(check.isComplete()).isFalse();
    assertThat(check.describeMissing()).contains("1 of 2000", SORTED.getLast().toString());

    check.accept(output(SORTED.getLast()));
    assertThat(check.isComplete()).isTrue();
  }

  @Test
  void aDuplicateIsFound() {
    check.accept(output(SORTED.getFirst()));

    assertFault(output(SORTED.getFirst()), "is a duplicate");
  }

  @Test
  void swappedEventsWithEqualTimesAreFound() {
    int first =
        IntStream.range(0, SORTED.size() - 1)
            .filter(i -> SORTED.get(i).time() == SORTED.get(i + 1).time())
            .findFirst()
            .orElseThrow();
    check.accept(output(SORTED.get(first + 1)));

    assertFault(output(SORTED.get(first)), "is out of order");
  }

  @Test
  void aForwardedLateEventIsFound() {
    var event = SORTED.getFirst();

    assertFault(output(event, 0, event.time() + 7), "was late by 7 ms");
  }

  @Test
  void aChangedValueIsFound() {
    var record = output(SORTED.getFirst());
    record.value()[Events.MIN_SIZE - 3] ^= 1;

    assertFault(record, "has a changed key or value");
  }

  @Test
  void theChecksumsDependOnThePartitionOfEachEvent() {
    var other = new SortCheck(EVENTS);
    for (int i = 0; i < 4; i++) {
      var event = SORTED.get(i);
      check.accept(output(event, i % 2, event.time()));
      other.accept(output(event, i / 2, event.time()));
    }

    assertThat(check.checksums()).hasSize(2).isNotEqualTo(other.checksums());
  }

  private void assertFault(ConsumerRecord<byte[], byte[]> record, String message) {
    assertThatIllegalStateException()
        .isThrownBy(() -> check.accept(record))
        .withMessageContaining(message);
  }

  private static ConsumerRecord<byte[], byte[]> output(Event event) {
    return output(event, 0, event.time());
  }

  private static ConsumerRecord<byte[], byte[]> output(Event event, int partition, long timestamp) {
    return new ConsumerRecord<>(
        "sorted",
        partition,
        0,
        timestamp,
        TimestampType.CREATE_TIME,
        0,
        0,
        event.key().getBytes(US_ASCII),
        EVENTS.value(event),
        new RecordHeaders(),
        Optional.empty());
  }
}
