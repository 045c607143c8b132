package io.hamstring.operator.telemetry;

import io.hamstring.contract.records.ReplayMetadata;
import java.util.HashMap;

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

  static final CommitMetadata NONE = new CommitMetadata("", "", "", 0, false, false);

  /** Text of other programs is ignored. */
  public static CommitMetadata parse(String metadata) {
    var values = new HashMap<String, String>();
    for (var pair : metadata.split(" ")) {
      int equals = pair.indexOf('=');
      if (equals > 0) {
        values.put(pair.substring(0, equals), pair.substring(equals + 1));
      }
    }
    var requests = ReplayMetadata.requestsIn(metadata);
    return new CommitMetadata(
        values.getOrDefault("cluster", ""),
        values.getOrDefault("topic", ""),
        ReplayMetadata.latestRequestIn(requests).orElse(""),
        ReplayMetadata.rewindIn(requests).map(ReplayMetadata.Rewind::number).orElse(0L),
        values.containsKey("state"),
        values.containsKey("replay"));
  }

  /** Whether a worker has written it. A request keeps what shows that. */
  public boolean isOfWorker() {
    return !clusterId.isEmpty() || !topicId.isEmpty();
  }

  boolean isOfAnotherCluster(String id) {
    return !clusterId.isEmpty() && !clusterId.equals(id);
  }
}
