package io.hamstring.cli.userkafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Stores, in local files, each consumer group's committed offsets at the end of a run. A later run
 * compares them with the offsets in Kafka to tell whether anyone else has used the group. Kafka
 * itself cannot show this, because the same pipeline on Kubernetes commits the same kind of offsets
 * to the same groups.
 */
record OwnOffsets(Path folder, String clusterId) {

  void remember(String group, Map<TopicPartition, Long> offsets) throws IOException {
    Files.writeString(file(group), text(group, offsets));
  }

  /** Whether an earlier run has left the group at exactly these offsets. */
  boolean contains(String group, Map<TopicPartition, Long> offsets) {
    try {
      return Files.readString(file(group)).equals(text(group, offsets));
    } catch (IOException unknown) {
      return false;
    }
  }

  /** The file for a group. Its name is a hash, because a group ID can contain any character. */
  private Path file(String group) {
    return folder.resolve(
        UUID.nameUUIDFromBytes((clusterId + " " + group).getBytes(UTF_8)) + ".txt");
  }

  private String text(String group, Map<TopicPartition, Long> offsets) {
    return offsets.entrySet().stream()
        .map(offset -> offset.getKey() + " " + offset.getValue())
        .sorted()
        .collect(Collectors.joining("\n", clusterId + " " + group + "\n", "\n"));
  }
}
