package io.hamstring.cli.apiserver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.zjsonpatch.JsonPatch;
import io.fabric8.zjsonpatch.JsonPatchException;
import java.util.Map;

/** Applies JSON patches, merge patches and strategic merge patches. */
final class Patch {

  /** The media type of a server-side apply, which {@link ObjectRequests} handles. */
  static final String APPLY = "application/apply-patch+yaml";

  private static final String JSON = "application/json-patch+json";
  private static final String MERGE = "application/merge-patch+json";
  private static final String STRATEGIC = "application/strategic-merge-patch+json";

  /** The field that identifies an item, for the lists that a strategic merge patch merges. */
  private static final Map<String, String> KEYS =
      Map.of(
          "conditions", "type",
          "containers", "name",
          "env", "name",
          "initContainers", "name",
          "ports", "containerPort",
          "volumeMounts", "mountPath",
          "volumes", "name");

  private Patch() {}

  /** Returns the patched object; {@code live} is not changed. */
  static ObjectNode apply(ObjectNode live, String mediaType, byte[] body) {
    var patch = Json.read(body);
    return switch (mediaType) {
      case JSON -> applyJsonPatch(live, patch);
      case MERGE -> merge(live, (ObjectNode) patch, false);
      case STRATEGIC -> merge(live, (ObjectNode) patch, true);
      default ->
          throw new ApiException(415, "UnsupportedMediaType", "unknown patch type: " + mediaType);
    };
  }

  private static ObjectNode applyJsonPatch(ObjectNode live, JsonNode patch) {
    try {
      return (ObjectNode) JsonPatch.apply(patch, live);
    } catch (JsonPatchException e) {
      throw ApiException.badRequest("the patch cannot be applied: " + e.getMessage());
    }
  }

  /** Returns {@code live} with the fields of {@code patch}. Fields that are null are removed. */
  static ObjectNode merge(ObjectNode live, ObjectNode patch, boolean strategic) {
    var result = live.deepCopy();
    for (var field : patch.properties()) {
      var name = field.getKey();
      var value = field.getValue();
      if (value.isNull()) {
        result.remove(name);
      } else if (value instanceof ObjectNode fields) {
        var old = result.get(name) instanceof ObjectNode object ? object : Json.object();
        result.set(name, merge(old, fields, strategic));
      } else if (strategic
          && KEYS.containsKey(name)
          && result.get(name) instanceof ArrayNode items) {
        value.forEach(item -> mergeItem(items, (ObjectNode) item, KEYS.get(name)));
      } else if (!name.startsWith("$")) {
        // Names with a dollar sign are hints about the order of lists.
        result.set(name, value);
      }
    }
    return result;
  }

  private static void mergeItem(ArrayNode items, ObjectNode item, String key) {
    var index = 0;
    while (index < items.size() && !items.get(index).path(key).equals(item.path(key))) {
      index++;
    }
    var exists = index < items.size();
    if (item.path("$patch").asText().equals("delete")) {
      if (exists) {
        items.remove(index);
      }
    } else if (exists) {
      items.set(index, merge((ObjectNode) items.get(index), item, true));
    } else {
      items.add(item);
    }
  }
}
