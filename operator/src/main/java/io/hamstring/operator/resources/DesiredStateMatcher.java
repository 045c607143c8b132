package io.hamstring.operator.resources;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks whether a live resource has the desired state. It compares only desired fields and ignores
 * defaults of the server and fields of other owners.
 */
final class DesiredStateMatcher {

  /** Fields that identify list elements. The first one that all desired elements have is used. */
  private static final List<String> KEYS =
      List.of("name", "mountPath", "containerPort", "uid", "topologyKey");

  /** Fields that contain quantities at any depth. */
  private static final Set<String> QUANTITIES =
      Set.of("limits", "requests", "sizeLimit", "divisor");

  /** The entries of a ConfigMap, which the server keeps even if they are empty. */
  private static final String ENTRIES = "data.";

  private DesiredStateMatcher() {}

  /** The desired fields that {@code actual} does not have; empty if it has all. */
  static List<String> differences(JsonNode actual, JsonNode desired) {
    return difference(actual, desired, "", false).toList();
  }

  private static Stream<String> difference(
      JsonNode actual, JsonNode desired, String path, boolean isQuantity) {
    if (isAbsent(actual)) {
      return isEmpty(desired) && !path.startsWith(ENTRIES) ? Stream.empty() : Stream.of(path);
    }
    if (desired.isObject()) {
      return desired.properties().stream()
          .flatMap(
              field -> {
                var name = field.getKey();
                return difference(
                    actual.get(name),
                    field.getValue(),
                    path.isEmpty() ? name : path + "." + name,
                    isQuantity || QUANTITIES.contains(name));
              });
    }
    if (desired.isArray()) {
      return listDifference(actual, desired, path, isQuantity);
    }
    var isSame =
        isQuantity
            ? isSameQuantity(actual.asText(), desired.asText())
            : actual.asText().equals(desired.asText());
    return isSame ? Stream.empty() : Stream.of(path);
  }

  private static Stream<String> listDifference(
      JsonNode actual, JsonNode desired, String path, boolean isQuantity) {
    for (var key : KEYS) {
      if (!desired.isEmpty() && desired.valueStream().noneMatch(e -> isAbsent(e.get(key)))) {
        return desired
            .valueStream()
            .flatMap(element -> difference(actual, element, key, path, isQuantity));
      }
    }
    if (actual.size() != desired.size()) {
      return Stream.of(path);
    }
    return IntStream.range(0, desired.size())
        .boxed()
        .flatMap(i -> difference(actual.get(i), desired.get(i), path, isQuantity));
  }

  /** Several elements of {@code list} can have the same key; one of them must match. */
  private static Stream<String> difference(
      JsonNode list, JsonNode element, String key, String path, boolean isQuantity) {
    var id = element.get(key).asText();
    var at = path + "[" + id + "]";
    var differences =
        list.valueStream()
            .filter(candidate -> !isAbsent(candidate.get(key)))
            .filter(candidate -> candidate.get(key).asText().equals(id))
            .map(candidate -> difference(candidate, element, at, isQuantity).toList())
            .toList();
    if (differences.isEmpty()) {
      return Stream.of(at);
    }
    return differences.stream().anyMatch(List::isEmpty)
        ? Stream.empty()
        : differences.get(0).stream();
  }

  private static boolean isAbsent(JsonNode node) {
    return node == null || node.isNull() || node.isMissingNode();
  }

  /** The server omits zeros, {@code false} and empty values. */
  private static boolean isEmpty(JsonNode desired) {
    if (isAbsent(desired)) {
      return true;
    }
    if (desired.isContainerNode()) {
      return desired.isArray()
          ? desired.isEmpty()
          : desired.valueStream().allMatch(DesiredStateMatcher::isEmpty);
    }
    return desired.isNumber() && desired.asDouble() == 0
        || desired.isBoolean() && !desired.asBoolean()
        || desired.isTextual() && desired.asText().isEmpty();
  }

  private static boolean isSameQuantity(String actual, String desired) {
    return actual.equals(desired)
        || Quantity.getAmountInBytes(new Quantity(actual))
                .compareTo(Quantity.getAmountInBytes(new Quantity(desired)))
            == 0;
  }
}
