package io.hamstring.cli.validation;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Quantity;
import io.hamstring.operator.spec.SpecProblem;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds requests and limits that the operator accepts, but for which Kubernetes refuses a pod. */
final class ContainerResources {

  private static final Pattern QUANTITY =
      Pattern.compile(
          "\\+?(\\d{1,50}(?:\\.\\d{0,50})?|\\.\\d{1,50})([KMGTPE]i|[numkMGTPE]|[eE][+-]?\\d{1,2})?");

  private record Field(String path, JsonNode value) {

    Field child(String name) {
      return new Field(path + "." + name, value.path(name));
    }

    Stream<Field> items() {
      return IntStream.range(0, value.size())
          .mapToObj(index -> new Field(path + "[" + index + "]", value.path(index)));
    }

    String text() {
      return value.asText().strip();
    }

    Optional<BigDecimal> amount() {
      return Optional.of(text())
          .filter(QUANTITY.asMatchPredicate())
          .map(valid -> new Quantity(valid).getNumericalAmount());
    }
  }

  private ContainerResources() {}

  /**
   * Warns about invalid resource requests and limits. Only the values set in the spec are checked,
   * because the operator's defaults never override them.
   */
  static List<SpecProblem> warnings(JsonNode validSpec) {
    var spec = new Field("spec", validSpec);
    var common = spec.child("template");
    return spec.child("stages")
        .items()
        .flatMap(stage -> containersOf(common, stage))
        .flatMap(settings -> check(settings).stream())
        .distinct()
        .toList();
  }

  /**
   * For each container of a stage, the spec fields that can set its resources. Later fields take
   * precedence.
   */
  private static Stream<List<Field>> containersOf(Field common, Field stage) {
    var templates = List.of(common, stage.child("template"));
    var byName = new TreeMap<String, List<Field>>();
    templates.stream()
        .flatMap(template -> Stream.of("initContainers", "containers").map(template::child))
        .flatMap(Field::items)
        .forEach(container -> byName.put(container.child("name").text(), List.of(container)));
    var sidecar = List.of(stage.child("processor").child("container"));
    return Stream.concat(Stream.of(templates, sidecar), byName.values().stream());
  }

  private static List<SpecProblem> check(List<Field> container) {
    var requests = quantities(container, "requests");
    var limits = quantities(container, "limits");
    var warnings = new ArrayList<SpecProblem>();
    Stream.concat(requests.values().stream(), limits.values().stream())
        .filter(field -> field.amount().isEmpty())
        .map(
            field ->
                SpecProblem.at(
                    field.path,
                    "is '%s', so Kubernetes would reject the pod".formatted(field.text()),
                    "use a quantity such as 500m for CPU, or 512Mi for memory"))
        .forEach(warnings::add);
    requests.forEach(
        (resource, request) -> {
          var limit = limits.get(resource);
          if (limit != null && isAbove(request, limit)) {
            warnings.add(
                SpecProblem.at(
                    request.path,
                    ("is %s, which exceeds the limit of %s in %s, so Kubernetes would reject the"
                            + " pod")
                        .formatted(request.text(), limit.text(), limit.path),
                    "lower the request, or raise the limit"));
          }
        });
    return warnings;
  }

  private static boolean isAbove(Field request, Field limit) {
    return request.amount().flatMap(asked -> limit.amount().map(asked::compareTo)).orElse(0) > 0;
  }

  private static Map<String, Field> quantities(List<Field> container, String kind) {
    var byResource = new TreeMap<String, Field>();
    for (var place : container) {
      var all = place.child("resources").child(kind);
      all.value.fieldNames().forEachRemaining(name -> byResource.put(name, all.child(name)));
    }
    byResource.values().removeIf(field -> field.value.isNull());
    return byResource;
  }
}
