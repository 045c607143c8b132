package io.hamstring.operator.spec;

import io.hamstring.operator.spec.RequiredTopic.Growth;
import java.util.List;
import java.util.Map;

/** Creates required topics that hold no dead letters and whose pipeline has no inputs. */
public final class RequiredTopics {

  private RequiredTopics() {}

  /** A topic that belongs to the pipeline, and whose retention depends on no other topic. */
  public static RequiredTopic of(
      String name, int partitions, short replicas, Map<String, String> config) {
    return of(name, partitions, replicas, config, Growth.ALLOWED, List.of());
  }

  public static RequiredTopic of(
      String name,
      int partitions,
      short replicas,
      Map<String, String> config,
      Growth growth,
      List<String> retentionSources) {
    return new RequiredTopic(
        name, partitions, replicas, config, growth, retentionSources, List.of(), false, false);
  }
}
