package io.hamstring.cli.watch;

import io.hamstring.contract.settings.FormatSettings;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.formats.WireFormat;
import io.hamstring.formats.registry.RegistryClient;
import io.hamstring.formats.registry.RegistryException;
import io.hamstring.formats.runtime.SchemaCache;
import io.hamstring.formats.schema.MismatchException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Converts between JSON and the schema registry's wire format, for the input and output of a local
 * run. It never writes to the registry. Thread-safe.
 */
public final class RegistryRecords implements AutoCloseable {

  private static final Duration SCHEMA_TIMEOUT = Duration.ofSeconds(30);

  private final List<Stage> stages;

  /** The registry's schemas; null if no stage uses a registry. */
  private final SchemaCache schemas;

  public RegistryRecords(List<Stage> stages, RegistryClient.Secrets secrets) {
    this.stages = stages;
    schemas =
        stages.stream()
            .map(Stage::formats)
            .filter(FormatSettings::usesRegistry)
            .findFirst()
            .map(
                formats ->
                    new SchemaCache(
                        new RegistryClient(formats.registry(), secrets), SCHEMA_TIMEOUT))
            .orElse(null);
  }

  public boolean usesRegistry() {
    return schemas != null;
  }

  /**
   * Encodes input with the latest schemas of its topic's subjects. Data that is already encoded,
   * such as a dead letter, is unchanged.
   *
   * @throws UncheckedIOException if the record does not match its schema, or a schema cannot be
   *     fetched
   */
  public ProducerRecord<byte[], byte[]> encode(ProducerRecord<byte[], byte[]> record) {
    var topic = record.topic();
    return new ProducerRecord<>(
        topic,
        record.partition(),
        record.timestamp(),
        isRead(topic, FormatSettings::readsKeys)
            ? encode(WireFormat.KEY, topic, record.key())
            : record.key(),
        isRead(topic, FormatSettings::readsValues)
            ? encode(WireFormat.VALUE, topic, record.value())
            : record.value(),
        record.headers());
  }

  private boolean isRead(String topic, Predicate<FormatSettings> part) {
    return stages.stream()
        .anyMatch(stage -> stage.inputs().contains(topic) && part.test(stage.formats()));
  }

  private byte[] encode(WireFormat part, String topic, byte[] json) {
    if (json == null || WireFormat.hasHeader(json)) {
      return json;
    }
    try {
      return part.encode(json, schemas.byVersion(part.subjectOf(topic), "latest"));
    } catch (MismatchException mismatch) {
      var remedy =
          ("; provide the %s as JSON that matches the schema, or as %1$sBase64 with the magic"
                  + " byte and a schema ID")
              .formatted(part);
      throw new UncheckedIOException(new IOException(mismatch.getMessage() + remedy, mismatch));
    } catch (RegistryException failure) {
      throw new UncheckedIOException(new IOException(failure.getMessage(), failure));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new UncheckedIOException(new InterruptedIOException());
    }
  }

  /** Decodes output. Dead letters, and bytes that cannot be decoded now, stay as they are. */
  public ConsumerRecord<byte[], byte[]> decode(ConsumerRecord<byte[], byte[]> record) {
    if (!usesRegistry()
        || stages.stream()
            .anyMatch(stage -> record.topic().equals(stage.onPoison().deadLetterTopic()))) {
      return record;
    }
    return new ConsumerRecord<>(
        record.topic(),
        record.partition(),
        record.offset(),
        record.timestamp(),
        record.timestampType(),
        record.serializedKeySize(),
        record.serializedValueSize(),
        decode(WireFormat.KEY, record.topic(), record.key()),
        decode(WireFormat.VALUE, record.topic(), record.value()),
        record.headers(),
        record.leaderEpoch());
  }

  private byte[] decode(WireFormat part, String topic, byte[] bytes) {
    try {
      return part.decode(bytes, topic, schemas);
    } catch (MismatchException | RegistryException other) {
      return bytes;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return bytes;
    }
  }

  @Override
  public void close() {
    if (schemas != null) {
      schemas.close();
    }
  }
}
