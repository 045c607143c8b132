package io.hamstring.cli.watch;

import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/**
 * Writes the committed state of each stage that has a changelog to a file, one entry per line. Not
 * thread-safe.
 */
public final class StateFiles implements AutoCloseable {

  /** The subdirectory of the output directory that contains these files. */
  public static final String FOLDER = "state";

  private final Path folder;
  private final Map<String, Changelog> changelogs = new HashMap<>();
  private final Map<String, StateEntries> entriesByStage = new HashMap<>();
  private final CommittedReader reader;

  private record Changelog(String stage, String input) {}

  /** Deletes the files that an earlier run has written for these stages. */
  public StateFiles(KafkaConnection kafka, List<Stage> stages, Path output) throws IOException {
    folder = output.resolve(FOLDER);
    for (var stage : stages) {
      Files.deleteIfExists(file(stage.name()));
      for (var input : stage.inputs()) {
        changelogs.put(
            ChangelogTopics.name(stage.group(), input), new Changelog(stage.name(), input));
      }
    }
    reader = new CommittedReader(kafka, changelogs.keySet(), Map.of());
  }

  /** Replaces the files of the stages whose state has changed. */
  public void update() throws IOException {
    var changed = new HashSet<String>();
    for (var topic : reader.openNewPartitions()) {
      var stage = changelogs.get(topic).stage();
      if (entriesByStage.putIfAbsent(stage, new StateEntries(stage, key -> true)) == null) {
        changed.add(stage);
      }
    }
    reader.readToEnd(
        record -> {
          var changelog = changelogs.get(record.topic());
          entriesByStage.get(changelog.stage()).apply(changelog.input(), record);
          changed.add(changelog.stage());
        });
    for (var stage : changed) {
      write(stage);
    }
  }

  /** Replaces a stage's file atomically, so that readers never see a partial file. */
  private void write(String stage) throws IOException {
    var next = Files.createDirectories(folder).resolve("." + stage + ".next");
    try (var lines = Files.newBufferedWriter(next)) {
      entriesByStage.get(stage).write(line -> lines.append(line).append('\n'));
    }
    Files.move(next, file(stage), StandardCopyOption.ATOMIC_MOVE);
  }

  private Path file(String stage) {
    return folder.resolve(stage + ".jsonl");
  }

  @Override
  public void close() {
    reader.close();
  }
}
