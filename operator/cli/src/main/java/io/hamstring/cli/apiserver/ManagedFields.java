package io.hamstring.cli.apiserver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Knows which client wrote which fields of an object, from {@code metadata.managedFields}. A set of
 * fields has the form of {@code fieldsV1}: {@code {"f:spec": {"f:replicas": {}}}}. A list counts as
 * one field.
 */
final class ManagedFields {

  private static final String PREFIX = "f:";

  /** The metadata that clients write. */
  private static final List<String> CLIENT_METADATA =
      List.of("annotations", "finalizers", "labels", "ownerReferences");

  private final Map<Manager, ObjectNode> fields = new LinkedHashMap<>();

  /**
   * A client that writes fields.
   *
   * @param operation {@code Apply} or {@code Update}
   * @param subresource empty for the object itself
   */
  record Manager(String name, String operation, String subresource) {}

  static ManagedFields of(ObjectNode object) {
    var managed = new ManagedFields();
    for (var entry : object.at("/metadata/managedFields")) {
      var manager =
          new Manager(
              entry.path("manager").asText(),
              entry.path("operation").asText(),
              entry.path("subresource").asText());
      managed.fields.put(manager, (ObjectNode) entry.path("fieldsV1"));
    }
    return managed;
  }

  /** Returns the fields of {@code after} that a client changed. */
  static ObjectNode changed(ObjectNode before, ObjectNode after) {
    var written = after.deepCopy().remove(List.of("apiVersion", "kind"));
    if (Json.metadata(written).retain(CLIENT_METADATA).isEmpty()) {
      written.remove("metadata");
    }
    return difference(before, written);
  }

  ObjectNode of(Manager manager) {
    return fields.getOrDefault(manager, Json.object());
  }

  ObjectNode ofOthers(Manager manager) {
    return fields.entrySet().stream()
        .filter(entry -> !entry.getKey().equals(manager))
        .map(Map.Entry::getValue)
        .reduce(Json.object(), ManagedFields::union);
  }

  /** Throws an exception if another manager owns one of {@code changed}. */
  void requireNoConflict(Manager manager, ObjectNode changed) {
    fields.forEach(
        (other, owned) -> {
          var disputed = intersection(changed, owned);
          if (!other.equals(manager) && !disputed.isEmpty()) {
            throw new ApiException(
                409,
                "Conflict",
                "Apply failed with a conflict: \"" + other.name() + "\" owns " + disputed);
          }
        });
  }

  /** Makes {@code manager} the owner of {@code owned}, and the only owner of {@code changed}. */
  void assign(Manager manager, ObjectNode owned, ObjectNode changed) {
    fields.replaceAll((other, theirs) -> minus(theirs, changed));
    fields.put(manager, owned);
    fields.values().removeIf(ObjectNode::isEmpty);
  }

  void writeTo(ObjectNode object) {
    var entries = Json.metadata(object).putArray("managedFields");
    fields.forEach(
        (manager, owned) -> {
          var entry = entries.addObject().put("manager", manager.name());
          entry.put("operation", manager.operation());
          if (!manager.subresource().isEmpty()) {
            entry.put("subresource", manager.subresource());
          }
          entry.put("apiVersion", object.path("apiVersion").asText());
          entry.put("fieldsType", "FieldsV1").set("fieldsV1", owned);
        });
  }

  /** Returns the fields of {@code after} that {@code before} lacks or has with another value. */
  private static ObjectNode difference(JsonNode before, ObjectNode after) {
    var changed = Json.object();
    for (var field : after.properties()) {
      var old = before.path(field.getKey());
      if (field.getValue() instanceof ObjectNode value && !value.isEmpty()) {
        setUnlessEmpty(changed, PREFIX + field.getKey(), difference(old, value));
      } else if (!field.getValue().equals(old)) {
        changed.putObject(PREFIX + field.getKey());
      }
    }
    return changed;
  }

  private static void setUnlessEmpty(ObjectNode tree, String name, ObjectNode below) {
    if (!below.isEmpty()) {
      tree.set(name, below);
    }
  }

  static ObjectNode union(ObjectNode one, ObjectNode other) {
    var union = one.deepCopy();
    for (var field : other.properties()) {
      var below = union.get(field.getKey()) instanceof ObjectNode known ? known : Json.object();
      union.set(field.getKey(), union(below, (ObjectNode) field.getValue()));
    }
    return union;
  }

  static ObjectNode minus(ObjectNode one, ObjectNode other) {
    var rest = Json.object();
    for (var field : one.properties()) {
      var value = (ObjectNode) field.getValue();
      if (!(other.get(field.getKey()) instanceof ObjectNode removed)) {
        rest.set(field.getKey(), value);
      } else if (!removed.isEmpty()) {
        setUnlessEmpty(rest, field.getKey(), minus(value, removed));
      }
    }
    return rest;
  }

  private static ObjectNode intersection(ObjectNode one, ObjectNode other) {
    return minus(one, minus(one, other));
  }

  /** Removes the fields from {@code object}, and objects that become empty. */
  static void removeFrom(ObjectNode object, ObjectNode fields) {
    for (var field : fields.properties()) {
      var name = field.getKey().substring(PREFIX.length());
      if (!field.getValue().isEmpty() && object.get(name) instanceof ObjectNode value) {
        removeFrom(value, (ObjectNode) field.getValue());
        if (!value.isEmpty()) {
          continue;
        }
      }
      object.remove(name);
    }
  }
}
