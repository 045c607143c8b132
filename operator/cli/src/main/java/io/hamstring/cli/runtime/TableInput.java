package io.hamstring.cli.runtime;

import io.hamstring.cli.runtime.RecordFeed.FeedRate;
import io.hamstring.cli.traffic.LogFile;
import io.hamstring.cli.watch.KafkaConnection;
import io.hamstring.cli.watch.PipelineSettings;
import io.hamstring.contract.settings.LookupTableSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TopicExistsException;

/**
 * The validated {@code --input} files that contain the rows of lookup tables. A run writes these
 * rows before it starts the pipeline, so they are visible when the first input record is processed.
 * The rows do not count as input records.
 */
final class TableInput {

  private static final String FORMAT =
      "each line of a lookup table's file must be a record with a key, such as"
          + " {\"key\": \"m-1\", \"value\": \"books\"}";

  private final PipelineSettings settings;
  private final Map<String, List<Path>> filesByTopic = new LinkedHashMap<>();

  /**
   * Assigns the files to topics, and reads each once.
   *
   * @param files files whose {@code topic} is a lookup table's name or topic
   * @throws IOException if a table is ambiguous or written by a stage, or a file is invalid
   */
  TableInput(List<InputFile> files, PipelineFile pipelineFile) throws IOException {
    settings = PipelineSettings.of(pipelineFile.resolve());
    for (var file : files) {
      var topic = topicOf(file.topic());
      check(file.path(), pipelineFile);
      filesByTopic.computeIfAbsent(topic, _ -> new ArrayList<>()).add(file.path());
    }
  }

  private String topicOf(String name) throws IOException {
    var topics =
        settings.lookupTopics().contains(name)
            ? List.of(name)
            : settings.lookupTables().stream()
                .filter(table -> table.name().equals(name))
                .map(LookupTableSettings::topic)
                .toList();
    if (topics.size() > 1) {
      throw new IOException(
          "--input: several lookup tables are named '%s'; specify one of their topics instead: %s"
              .formatted(name, String.join(", ", topics)));
    }
    if (settings.writtenTopics().contains(topics.getFirst())) {
      throw new IOException(
          ("--input: the lookup table '%s' is written by a stage of the pipeline; provide the"
                  + " input of that stage instead")
              .formatted(name));
    }
    return topics.getFirst();
  }

  private static void check(Path path, PipelineFile pipelineFile) throws IOException {
    try {
      LogFile.countRecords(path, pipelineFile.outputLimit());
      try (var records = LogFile.records(path, "unused")) {
        long number = 1;
        for (var iterator = records.iterator(); iterator.hasNext(); number++) {
          if (iterator.next().key() == null) {
            throw new IOException("%s, record %d has no key".formatted(path, number));
          }
        }
      }
    } catch (IOException | UncheckedIOException invalid) {
      throw new IOException("--input: " + invalid.getMessage() + "; " + FORMAT, invalid);
    }
  }

  /**
   * Fails if a lookup table has neither an input file nor a stage that writes it. On a broker that
   * starts empty, such a table could never be loaded.
   */
  void requireAllTables() throws IOException {
    for (var table : settings.lookupTables()) {
      if (!filesByTopic.containsKey(table.topic())
          && !settings.writtenTopics().contains(table.topic())) {
        throw new IOException(
            ("nothing writes the lookup table '%1$s'; provide its rows with --input %1$s=FILE, or"
                    + " use a Kafka that has the topic %2$s with --kafka")
                .formatted(table.name(), table.topic()));
      }
    }
  }

  /** The topics that get records from a file. */
  List<String> topics() {
    return List.copyOf(filesByTopic.keySet());
  }

  /**
   * Writes the rows to their topics, and waits until all are acknowledged.
   *
   * @param out receives a line for each file
   */
  void write(
      KafkaConnection asOperator,
      KafkaConnection asWorker,
      boolean createsTopics,
      Consumer<String> out)
      throws IOException, InterruptedException {
    for (var table : filesByTopic.entrySet()) {
      if (createsTopics) {
        createIfMissing(asOperator, table.getKey());
      }
      for (var path : table.getValue()) {
        var records = LogFile.records(path, table.getKey());
        try (var feed = new RecordFeed(asWorker, records, FeedRate.UNBOUNDED, "none", List.of())) {
          feed.awaitEnd();
          if (feed.failure().isPresent()) {
            throw new IOException(
                "cannot write %s to the topic %s: %s"
                    .formatted(path, table.getKey(), feed.failure().get().getMessage()));
          }
          out.accept(
              "table       wrote %d records to %s".formatted(feed.acknowledged(), table.getKey()));
        }
      }
    }
  }

  /**
   * A table's topic is compacted. If it is also an input, it retains all records instead, so that
   * neither of its readers misses one.
   */
  Map<String, String> configsOf(String topic) {
    return settings.inputTopics().contains(topic)
        ? Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1")
        : Map.of("cleanup.policy", "compact", "min.compaction.lag.ms", "3600000");
  }

  /** One partition is enough, because every worker reads the whole topic. */
  private void createIfMissing(KafkaConnection kafka, String name)
      throws IOException, InterruptedException {
    var topic = new NewTopic(name, Optional.of(1), Optional.empty()).configs(configsOf(name));
    try (var admin = Admin.create(kafka.clientSettings(Map.of()))) {
      if (!admin.listTopics().names().get().contains(name)) {
        admin.createTopics(List.of(topic)).all().get();
      }
    } catch (ExecutionException failed) {
      if (!(failed.getCause() instanceof TopicExistsException)) {
        throw new IOException(
            "cannot create the topic %s: %s".formatted(name, failed.getCause().getMessage()),
            failed);
      }
    }
  }
}
