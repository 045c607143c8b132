package io.hamstring.formats.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Schema;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Finds the branches of a union that a value's constant members do not rule out. The branches are
 * indexed by the member that tells most of them apart, such as an event's type. Thread-safe.
 */
final class JsonSchemaBranchIndex {

  /** A branch and its position in the union. */
  record Branch(int position, Schema schema, JsonSchemaConstants constants) {}

  private final List<Branch> all;

  /** Null if no branch has a constant member. */
  private final String member;

  /** The branches that allow each of the values that the schema lists for {@link #member}. */
  private final Map<JsonNode, List<Branch>> byValue = new HashMap<>();

  JsonSchemaBranchIndex(List<Schema> schemas) {
    all =
        IntStream.range(0, schemas.size())
            .mapToObj(i -> new Branch(i, schemas.get(i), new JsonSchemaConstants(schemas.get(i))))
            .toList();
    var variants = new TreeMap<String, Set<Set<JsonNode>>>();
    for (var branch : all) {
      for (var each : branch.constants.members()) {
        variants.computeIfAbsent(each.name(), _ -> new HashSet<>()).add(each.values());
      }
    }
    member =
        variants.keySet().stream()
            .max(Comparator.comparingInt(name -> variants.get(name).size()))
            .orElse(null);
    if (member != null) {
      variants.get(member).stream()
          .flatMap(Set::stream)
          .forEach(value -> byValue.computeIfAbsent(value, this::allowing));
    }
  }

  private List<Branch> allowing(JsonNode value) {
    return all.stream().filter(branch -> branch.constants.allow(member, value)).toList();
  }

  /** The branches that the value may match, in their order. */
  List<Branch> candidatesFor(JsonNode json) {
    if (member == null) {
      return all;
    }
    var indexed = byValue.getOrDefault(json.path(member), all);
    for (var branch : indexed) {
      if (branch.constants.exclude(json)) {
        return indexed.stream().filter(other -> !other.constants.exclude(json)).toList();
      }
    }
    return indexed;
  }
}
