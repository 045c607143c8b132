package io.hamstring.contract.offsets;

import java.util.OptionalLong;

/**
 * What an offset's metadata says about where the offset was committed, and about the replay
 * requests applied to it. Kafka's tools erase the metadata when they reset an offset, and
 * MirrorMaker copies it.
 *
 * @param clusterId the ID of the cluster in which a worker committed the offset, or empty
 * @param topicId the ID of the topic for which a worker committed the offset, or empty
 * @param request the ID of the latest request in {@code spec.replays}, or empty
 * @param rewind the number of the partition's latest rewind, or 0
 * @param time the published event time; see {@link TimeMark}
 */
public record CommitMetadata(
    String clusterId,
    String topicId,
    String request,
    long rewind,
    boolean hasStore,
    boolean hasLookBack,
    OptionalLong time) {

  public static final CommitMetadata NONE =
      new CommitMetadata("", "", "", 0, false, false, OptionalLong.empty());

  /** Parses offset metadata, ignoring any text written by other applications. */
  public static CommitMetadata parse(String metadata) {
    var fields = MetadataFields.parse(metadata);
    return new CommitMetadata(
        fields.text(MetadataKey.CLUSTER),
        fields.text(MetadataKey.TOPIC),
        fields.text(MetadataKey.REQUEST),
        ReplayMetadata.rewindIn(fields).map(ReplayMetadata.Rewind::number).orElse(0L),
        fields.has(MetadataKey.STATE),
        fields.has(MetadataKey.REPLAY_LIMITS),
        TimeMark.in(metadata));
  }

  /**
   * Whether the metadata originates from a worker, as shown by a cluster ID or topic ID. Replay
   * requests preserve these IDs, so a request may have moved the offset since.
   */
  public boolean isOfWorker() {
    return !clusterId.isEmpty() || !topicId.isEmpty();
  }

  public boolean isOfAnotherCluster(String id) {
    return !clusterId.isEmpty() && !clusterId.equals(id);
  }
}
