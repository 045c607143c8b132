package io.hamstring.recovery.partition;

import io.hamstring.contract.offsets.KeyFormatMark;
import io.hamstring.contract.offsets.KeyFormatMark.Format;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.stage.Destinations;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.UndecidedFailureException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps each output topic to one key format. With {@code keyFormat: registry} and no output key
 * schema, an unchanged key keeps its encoded bytes, and any other key is written as the stage sends
 * it. A topic with both would have equal keys in different partitions. The first format of each
 * topic is stored with the offsets, so that it also binds later workers. Thread-safe.
 */
public final class OutputKeyFormats {

  /** The checked topics, by each name under which a stage can send to them. */
  private final Map<String, Topic> topics = new HashMap<>();

  private final Map<String, Format> formats = new ConcurrentHashMap<>();

  /** The hashes of the topics to which workers have already written both formats. */
  private final Set<String> mixed = ConcurrentHashMap.newKeySet();

  /** The metadata that was last read for each partition. */
  private final Map<Partition, String> adopted = new HashMap<>();

  private record Topic(String name, String hash) {}

  public OutputKeyFormats(WorkerSettings.Stage stage) {
    if (!stage.formats().readsKeys()) {
      return;
    }
    var destinations = Destinations.of(stage.outputTopics(_ -> true));
    for (var name : destinations.names()) {
      var topic = destinations.topicOf(name).orElseThrow();
      if (!stage.formats().tableTopics().contains(topic)
          && stage.formats().outputs().stream()
              .noneMatch(schemas -> schemas.topic().equals(topic) && schemas.key() != null)) {
        topics.put(name, new Topic(topic, KeyFormatMark.hashOf(topic)));
      }
    }
  }

  /** Adopts the formats in the partitions' offset metadata. Called by the loop thread only. */
  public void adoptFrom(Collection<PartitionState> partitions) {
    if (topics.isEmpty()) {
      return;
    }
    for (var partition : partitions) {
      var metadata = partition.offset.metadata().requests();
      if (!metadata.equals(adopted.put(partition.partition, metadata))) {
        KeyFormatMark.in(metadata).byTopicHash().forEach(this::adopt);
      }
    }
  }

  private void adopt(String hash, Format format) {
    if (formats.computeIfAbsent(hash, _ -> format) != format) {
      mixed.add(hash);
    }
  }

  /** Returns the failure for the first output whose key has the second format of its topic. */
  public Optional<Exception> refusalOf(List<OutputRecord> outputs) {
    for (int i = 0; !topics.isEmpty() && i < outputs.size(); i++) {
      var topic = topics.get(outputs.get(i).topic());
      var format = topic == null ? null : formatOf(outputs.get(i));
      if (format != null
          && (formats.computeIfAbsent(topic.hash, _ -> format) != format
              || mixed.contains(topic.hash))) {
        return Optional.of(refusal(topic));
      }
    }
    return Optional.empty();
  }

  /**
   * Null if the output has no key, or if its format is uncertain: a new key that looks encoded can
   * be an input key that the stage had stored, or binary data such as a UUID.
   */
  private static Format formatOf(OutputRecord output) {
    var key = output.key();
    if (key == null) {
      return null;
    }
    for (var source : output.sources()) {
      if (Arrays.equals(key, source.key())) {
        return Format.REGISTRY;
      }
    }
    boolean hasSchemaId =
        key.length > Integer.BYTES && key[0] == 0 && ByteBuffer.wrap(key).getInt(1) > 0;
    return hasSchemaId ? null : Format.PLAIN;
  }

  private static Exception refusal(Topic topic) {
    return new UndecidedFailureException(
        "the keys of %s would have two formats, so equal keys could be in different partitions: unchanged keys keep the registry's format, and others are written as the stage sends them; set a key schema for this topic in outputs.schemas"
            .formatted(topic.name),
        null);
  }

  /** Adds the formats that are known to a partition's metadata, and drops those of other topics. */
  public String addTo(String metadata) {
    if (topics.isEmpty() && !KeyFormatMark.mayBeIn(metadata)) {
      return metadata;
    }
    var known = new HashMap<>(formats);
    known.putAll(KeyFormatMark.in(metadata).byTopicHash());
    known.keySet().retainAll(topics.values().stream().map(Topic::hash).toList());
    return new KeyFormatMark(known).replaceIn(metadata);
  }
}
