package io.hamstring.operator.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The pod settings of a stage. They contain only what the spec sets.
 *
 * @param pod settings of the pod, with additional containers and volumes
 * @param sidecar the container with the user's processor, or null
 */
public record WorkerPodOverrides(
    Map<String, String> labels,
    Map<String, String> annotations,
    PodSpec pod,
    Container worker,
    Container sidecar) {

  /** The worker container's default memory request and limit. */
  public static final String DEFAULT_MEMORY = "384Mi";

  /** They identify an entry of a list. Volume mounts also have a name, but not a unique one. */
  private static final List<String> KEYS = List.of("mountPath", "name");

  public WorkerPodOverrides {
    labels = Map.copyOf(labels);
    annotations = Map.copyOf(annotations);
  }

  /**
   * The worker container's memory limit in bytes. Empty if it is not a valid quantity, or if the
   * spec removes the default by setting only a request or an empty {@code resources} object.
   */
  public OptionalLong memoryLimit() {
    var resources = worker.getResources();
    var limit = resources == null ? null : resources.getLimits().get("memory");
    if (limit == null
        && resources != null
        && (resources.getRequests().containsKey("memory")
            || resources.equals(new ResourceRequirements()))) {
      return OptionalLong.empty();
    }
    return bytesOf(limit == null ? new Quantity(DEFAULT_MEMORY) : limit);
  }

  /** Empty if the quantity is invalid. */
  public static OptionalLong bytesOf(Quantity memory) {
    try {
      return OptionalLong.of((long) memory.getNumericalAmount().doubleValue());
    } catch (IllegalArgumentException | ArithmeticException invalid) {
      return OptionalLong.empty();
    }
  }

  WorkerPodOverrides withAnnotations(Map<String, String> others) {
    return new WorkerPodOverrides(labels, others, pod, worker, sidecar);
  }

  /**
   * Merges objects field by field, and lists by the names of their entries. Where both set the
   * same, {@code own} wins; it also replaces lists without names. Environment variables follow
   * those that they refer to.
   */
  public static JsonNode merge(JsonNode common, JsonNode own) {
    return merge("", common, own);
  }

  private static JsonNode merge(String name, JsonNode common, JsonNode own) {
    if (common.isObject() && own.isObject()) {
      var merged = (ObjectNode) common.deepCopy();
      own.properties()
          .forEach(
              field ->
                  merged.set(
                      field.getKey(),
                      merge(field.getKey(), common.path(field.getKey()), field.getValue())));
      return merged;
    }
    return common.isArray() && own.isArray() && isKeyed(common) && isKeyed(own)
        ? mergeByKey(name, common, own)
        : own;
  }

  private static boolean isKeyed(JsonNode list) {
    for (var entry : list) {
      if (keyOf(entry).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  private static String keyOf(JsonNode entry) {
    return KEYS.stream()
        .filter(entry::hasNonNull)
        .findFirst()
        .map(key -> entry.get(key).asText())
        .orElse("");
  }

  private static JsonNode mergeByKey(String name, JsonNode common, JsonNode own) {
    Map<String, JsonNode> entries = new LinkedHashMap<>();
    common.forEach(entry -> entries.put(keyOf(entry), entry));
    own.forEach(entry -> entries.put(keyOf(entry), entry));
    var merged = List.copyOf(entries.values());
    return JsonNodeFactory.instance
        .arrayNode()
        .addAll(name.equals("env") ? VariableOrder.of(merged, List.of(common, own)) : merged);
  }
}
