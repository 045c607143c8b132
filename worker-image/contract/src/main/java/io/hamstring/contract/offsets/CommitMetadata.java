package io.hamstring.contract.offsets;

/**
 * What the metadata of a committed offset says about its origin. Kafka's tools erase it when they
 * reset an offset, and MirrorMaker copies it.
 *
 * @param clusterId of the cluster in which a worker has committed the offset, or empty
 * @param topicId of the topic in which it has done so, or empty
 * @param request the ID of the latest request in {@code spec.replays}, or empty
 * @param rewind the number of the latest request that has moved the partition back, or 0
 */
public record CommitMetadata(
    String clusterId,
    String topicId,
    String request,
    long rewind,
    boolean hasStore,
    boolean hasLookBack) {

  public static final CommitMetadata NONE = new CommitMetadata("", "", "", 0, false, false);

  /** Text of other programs is ignored. */
  public static CommitMetadata parse(String metadata) {
    var fields = MetadataFields.parse(metadata);
    return new CommitMetadata(
        fields.text(MetadataKey.CLUSTER),
        fields.text(MetadataKey.TOPIC),
        fields.text(MetadataKey.REQUEST),
        ReplayMetadata.rewindIn(fields).map(ReplayMetadata.Rewind::number).orElse(0L),
        fields.has(MetadataKey.STATE),
        fields.has(MetadataKey.REPLAY_LIMITS));
  }

  /** Whether a worker has written it. A request keeps what shows that. */
  public boolean isOfWorker() {
    return !clusterId.isEmpty() || !topicId.isEmpty();
  }

  public boolean isOfAnotherCluster(String id) {
    return !clusterId.isEmpty() && !clusterId.equals(id);
  }
}
