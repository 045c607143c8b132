package io.hamstring.cli.watch;

import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/**
 * Writes the committed state of each stage that has a changelog, and the rows of each lookup table,
 * to a file with one entry per line. Not thread-safe.
 */
public final class StateFiles implements AutoCloseable {

  /** The subdirectory of the output directory that contains these files. */
  public static final String FOLDER = "state";

  private final Path folder;
  private final Map<String, Changelog> changelogs = new HashMap<>();
  private final Map<String, StateEntries> entriesByStage = new HashMap<>();
  private final Map<String, Table> tablesByTopic = new HashMap<>();
  private final CommittedReader reader;

  /** The rows of a topic, and the file names of the tables that read it. */
  private record Table(TableRows rows, List<String> names) {}

  private interface Content {
    void write(StateEntries.LineWriter lines) throws IOException;
  }

  private record Changelog(Stage stage, String input) {}

  /** Deletes the files that an earlier run has written for these stages. */
  public StateFiles(KafkaConnection kafka, List<Stage> stages, Path output) throws IOException {
    folder = output.resolve(FOLDER);
    for (var stage : stages) {
      Files.deleteIfExists(file(stage.name()));
      for (var input : stage.inputs()) {
        changelogs.put(ChangelogTopics.name(stage.group(), input), new Changelog(stage, input));
      }
      for (var table : stage.lookupTables()) {
        var name = stage.name() + "." + table.name();
        Files.deleteIfExists(file(name));
        tablesByTopic
            .computeIfAbsent(
                table.topic(), _ -> new Table(new TableRows(_ -> true), new ArrayList<>()))
            .names()
            .add(name);
      }
    }
    var topics = new HashSet<>(changelogs.keySet());
    topics.addAll(tablesByTopic.keySet());
    reader = new CommittedReader(kafka, topics, Map.of());
  }

  /** Replaces the files of the states and tables that have changed. */
  public void update() throws IOException {
    var changed = new HashMap<String, Content>();
    reader.openNewPartitions().forEach(topic -> markChanged(topic, changed));
    var topics = new HashSet<String>();
    reader.readToEnd(
        record -> {
          topics.add(record.topic());
          var changelog = changelogs.get(record.topic());
          if (changelog != null) {
            entriesByStage.get(changelog.stage().name()).apply(changelog.input(), record);
          }
          var table = tablesByTopic.get(record.topic());
          if (table != null) {
            table.rows().apply(record);
          }
        });
    topics.forEach(topic -> markChanged(topic, changed));
    for (var file : changed.entrySet()) {
      write(file.getKey(), file.getValue());
    }
  }

  private void markChanged(String topic, Map<String, Content> changed) {
    var changelog = changelogs.get(topic);
    if (changelog != null) {
      var entries =
          entriesByStage.computeIfAbsent(
              changelog.stage().name(), _ -> new StateEntries(changelog.stage(), _ -> true));
      changed.put(changelog.stage().name(), entries::write);
    }
    var table = tablesByTopic.get(topic);
    if (table != null) {
      table.names().forEach(name -> changed.put(name, table.rows()::write));
    }
  }

  /** Replaces a file atomically, so that readers never see a partial file. */
  private void write(String name, Content content) throws IOException {
    var next = Files.createDirectories(folder).resolve("." + name + ".next");
    try (var lines = Files.newBufferedWriter(next)) {
      content.write(line -> lines.append(line).append('\n'));
    }
    Files.move(next, file(name), StandardCopyOption.ATOMIC_MOVE);
  }

  private Path file(String name) {
    return folder.resolve(name + ".jsonl");
  }

  @Override
  public void close() {
    reader.close();
  }
}
