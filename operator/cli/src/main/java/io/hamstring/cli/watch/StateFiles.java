package io.hamstring.cli.watch;

import io.hamstring.broker.RecordJson;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Writes the committed state of each stage that has a changelog to a file, one entry per line. Not
 * thread-safe.
 */
public final class StateFiles implements AutoCloseable {

  /** The folder for these files, in the folder of the output. */
  public static final String FOLDER = "state";

  // The stored format: the section "Records of a changelog" of the reference describes it.
  private static final byte KEY_OF_STAGE = 'k';
  private static final byte FORMAT_VERSION = 1;
  private static final int VALUE_HEADER = 1 + Long.BYTES;
  private static final long NEVER_EXPIRES = Long.MAX_VALUE;

  private static final Comparator<EntryKey> ORDER =
      Comparator.comparing(EntryKey::key, Arrays::compareUnsigned)
          .thenComparing(EntryKey::input)
          .thenComparingInt(EntryKey::partition);

  private final Path folder;
  private final Map<String, Changelog> changelogs = new HashMap<>();
  private final Map<String, SortedMap<EntryKey, byte[]>> entriesByStage = new HashMap<>();
  private final CommittedReader reader;

  private record Changelog(String stage, String input) {}

  /** Each input partition has a store of its own, so a key can occur several times. */
  private record EntryKey(byte[] key, String input, int partition) {}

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
      if (entriesByStage.putIfAbsent(stage, new TreeMap<>(ORDER)) == null) {
        changed.add(stage);
      }
    }
    reader.readToEnd(
        record -> {
          apply(record);
          changed.add(changelogs.get(record.topic()).stage());
        });
    for (var stage : changed) {
      write(stage);
    }
  }

  private void apply(ConsumerRecord<byte[], byte[]> record) {
    var key = record.key();
    if (key == null || key.length == 0 || key[0] != KEY_OF_STAGE) {
      return;
    }
    var changelog = changelogs.get(record.topic());
    entriesByStage
        .get(changelog.stage())
        .compute(
            new EntryKey(
                Arrays.copyOfRange(key, 1, key.length), changelog.input(), record.partition()),
            (same, earlier) -> record.value());
  }

  /** A reader never sees half of a file. */
  private void write(String stage) throws IOException {
    var next = Files.createDirectories(folder).resolve("." + stage + ".next");
    try (var lines = Files.newBufferedWriter(next)) {
      for (var entry : entriesByStage.get(stage).entrySet()) {
        lines.append(line(stage, entry.getKey(), entry.getValue())).append('\n');
      }
    }
    Files.move(next, file(stage), StandardCopyOption.ATOMIC_MOVE);
  }

  private static String line(String stage, EntryKey key, byte[] stored) throws IOException {
    if (stored.length < VALUE_HEADER || stored[0] != FORMAT_VERSION) {
      throw new IOException(
          "the changelog of stage %s has a value in an unknown format; use the release that wrote it"
              .formatted(stage));
    }
    var json =
        RecordJson.keyAndValue(key.key(), Arrays.copyOfRange(stored, VALUE_HEADER, stored.length));
    long expiresAt = ByteBuffer.wrap(stored).getLong(1);
    if (expiresAt != NEVER_EXPIRES) {
      json.put("expiresAt", expiresAt);
    }
    return json.put("topic", key.input()).put("partition", key.partition()).toString();
  }

  private Path file(String stage) {
    return folder.resolve(stage + ".jsonl");
  }

  @Override
  public void close() {
    reader.close();
  }
}
