package io.hamstring.operator.spec;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.PriorityQueue;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Orders merged environment variables, because Kubernetes expands {@code $(NAME)} only if that
 * variable comes earlier. A list that is in order stays as it is, since a change restarts the pods.
 */
final class VariableOrder {

  /** An unclosed reference matches too, so that the search takes linear time. */
  private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)]*)(\\))?");

  private VariableOrder() {}

  /** The place of an entry before the merge. */
  private record Origin(JsonNode list, int index) {

    @SuppressWarnings("ReferenceEquality")
    boolean isListedBefore(Origin other) {
      return list == other.list && index < other.index;
    }
  }

  /**
   * Moves each variable behind those that it refers to, unless the references form a cycle. A
   * reference to a later entry of the same list keeps its meaning in a Pod, where it can read the
   * value from {@code envFrom}, so that entry stays behind the variable.
   *
   * @param merged entries of {@code lists}, with unique names
   */
  static List<JsonNode> of(List<JsonNode> merged, List<JsonNode> lists) {
    var origins = new IdentityHashMap<JsonNode, Origin>();
    for (var list : lists) {
      for (int i = 0; i < list.size(); i++) {
        origins.put(list.get(i), new Origin(list, i));
      }
    }
    var positions = new HashMap<String, Integer>();
    merged.forEach(variable -> positions.put(variable.path("name").asText(), positions.size()));
    var followers = merged.stream().map(_ -> new ArrayList<Integer>()).toList();
    var unresolved = new int[merged.size()];
    for (int reader = 0; reader < merged.size(); reader++) {
      var origin = origins.get(merged.get(reader));
      for (var name : referencesIn(merged.get(reader)).toList()) {
        int target = positions.getOrDefault(name, reader);
        if (target > reader && origin.isListedBefore(origins.get(merged.get(target)))) {
          followers.get(reader).add(target);
          unresolved[target]++;
        } else if (target != reader) {
          followers.get(target).add(reader);
          unresolved[reader]++;
        }
      }
    }
    var ready = new PriorityQueue<Integer>();
    IntStream.range(0, merged.size()).filter(i -> unresolved[i] == 0).forEach(ready::add);
    var ordered = new ArrayList<JsonNode>();
    while (!ready.isEmpty()) {
      int next = ready.remove();
      ordered.add(merged.get(next));
      for (int follower : followers.get(next)) {
        if (--unresolved[follower] == 0) {
          ready.add(follower);
        }
      }
    }
    return ordered.size() == merged.size() ? ordered : merged;
  }

  private static Stream<String> referencesIn(JsonNode variable) {
    return REFERENCE
        .matcher(variable.path("value").asText())
        .results()
        .filter(match -> match.group(2) != null)
        .map(match -> match.group(1));
  }
}
