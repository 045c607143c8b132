package io.hamstring.kafka;

import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.recovery.failure.UnreadableInput;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Serde;

/**
 * Provides typed keys and values using standard Kafka {@link Serde} implementations, such as those
 * for Avro or Protobuf. The application is responsible for configuring and closing the serdes,
 * which must be thread-safe if the processor uses multiple threads.
 *
 * <p>A record that cannot be deserialized is rejected without retries, and sent to the dead-letter
 * topic if one is configured. This does not apply to failures caused by an outage, such as an
 * unavailable schema registry.
 *
 * <pre>{@code
 * var orders = new RecordSerde<>(Serdes.String(), orderSerde);
 * builder.start((record, output) ->
 *     orders.send(output, "checked", orders.key(record), check(orders.value(record))));
 * }</pre>
 */
public record RecordSerde<K, V>(Serde<K> keySerde, Serde<V> valueSerde) {

  /** Returns the deserialized key, or {@code null} if the record has no key. */
  public K key(InputRecord record) {
    return read(keySerde, record, record.key());
  }

  /** Returns the deserialized value, or {@code null} for a tombstone. */
  public V value(InputRecord record) {
    return read(valueSerde, record, record.value());
  }

  /** Writes a record, with the headers that the serializers add. Key and value may be null. */
  public void send(RecordOutput output, String topic, K key, V value) {
    var headers = newHeaders();
    var keyBytes = key == null ? null : keySerde.serializer().serialize(topic, headers, key);
    var valueBytes =
        value == null ? null : valueSerde.serializer().serialize(topic, headers, value);
    headers.forEach(header -> output.header(header.key(), header.value()));
    output.send(topic, keyBytes, valueBytes);
  }

  /**
   * Creates empty headers through a record, because Kafka has no public implementation of {@code
   * Headers}.
   */
  private static Headers newHeaders() {
    return new ProducerRecord<>("", null).headers();
  }

  private static <T> T read(Serde<T> serde, InputRecord record, byte[] bytes) {
    if (bytes == null) {
      return null;
    }
    var headers = newHeaders();
    record.headers().forEach(header -> headers.add(header.name(), header.value()));
    var topic = record.firstTopic().orElse(record.partition().topic());
    try {
      return serde.deserializer().deserialize(topic, headers, bytes);
    } catch (RuntimeException failure) {
      if (!KafkaErrorClassifier.mayBeOfSchemaRegistry(failure)) {
        UnreadableInput.mark(failure);
      }
      throw failure;
    }
  }
}
