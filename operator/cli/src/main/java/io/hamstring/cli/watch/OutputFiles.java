package io.hamstring.cli.watch;

import io.hamstring.broker.RecordJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Copies the records that are committed during a run to one file per topic. Not thread-safe. */
public final class OutputFiles implements AutoCloseable {

  private final Map<String, Writer> files = new HashMap<>();
  private final CommittedReader reader;
  private final RegistryRecords registry;

  /** Creates or overwrites the file of each topic in the directory. */
  public OutputFiles(
      KafkaConnection kafka,
      Set<String> topics,
      RunStart start,
      Path folder,
      RegistryRecords registry)
      throws IOException {
    this.registry = registry;
    Files.createDirectories(folder);
    for (var topic : topics) {
      files.put(topic, Files.newBufferedWriter(folder.resolve(topic + ".jsonl")));
    }
    reader = new CommittedReader(kafka, topics, start.ends());
  }

  /** Appends the records that were committed since the last call. */
  public void update() throws IOException {
    try {
      reader.readToEnd(this::append);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    for (var file : files.values()) {
      file.flush();
    }
  }

  private void append(ConsumerRecord<byte[], byte[]> record) {
    try {
      files.get(record.topic()).append(RecordJson.format(registry.decode(record))).append('\n');
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    reader.close();
    for (var file : files.values()) {
      file.close();
    }
  }
}
