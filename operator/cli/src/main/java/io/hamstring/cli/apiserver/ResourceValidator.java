package io.hamstring.cli.apiserver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.hamstring.cli.apiserver.ApiException.FieldError;
import io.hamstring.operator.spec.SpecProblem;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks a custom resource as {@code kubectl apply} would, but without a server, and adds remedies.
 */
public final class ResourceValidator {

  private static final Set<String> ROOT_FIELDS =
      Set.of("apiVersion", "kind", "metadata", "spec", "status");

  /**
   * Hint for YAML flow mappings, where an unquoted comma ends the value and the rest becomes
   * another field.
   */
  private static final String OR_QUOTES = "(or put quotes around a value with a comma)";

  private final String apiVersion;
  private final JsonNode schema;

  /** Reads the schema from a CRD in YAML. */
  public ResourceValidator(InputStream crd) throws IOException {
    var spec = new YAMLMapper().readTree(crd).path("spec");
    apiVersion = spec.path("group").asText() + "/" + spec.at("/versions/0/name").asText();
    schema = spec.at("/versions/0/schema/openAPIV3Schema");
  }

  public List<SpecProblem> problems(ObjectNode resource) {
    var problems = new ArrayList<SpecProblem>();
    if (!apiVersion.equals(resource.path("apiVersion").asText())) {
      problems.add(SpecProblem.at("apiVersion", "must be " + apiVersion));
    }
    Json.names(resource).stream()
        .filter(name -> !ROOT_FIELDS.contains(name))
        .forEach(
            name ->
                problems.add(
                    SpecProblem.at(name, "is unknown", "remove it, or indent it below spec")));
    problems.addAll(MetadataRules.problems(resource.path("metadata")));
    if (!resource.has("spec")) {
      problems.add(SpecProblem.at("spec", "is missing", "add it"));
      return problems;
    }
    var checked = new CustomSchema("spec", schemaOf("spec"), resource.path("spec").deepCopy());
    checked
        .unknown()
        .forEach(field -> problems.add(SpecProblem.at(field, "is unknown", alternatives(field))));
    checked
        .errors()
        .forEach(error -> problems.add(SpecProblem.at(error.field(), explain(error, resource))));
    return problems;
  }

  /**
   * Returns a warning if a field without a value seems to be a mistake, because Kubernetes drops
   * such a field silently.
   *
   * @param prefix the path of the enclosing object with a trailing dot; empty for the top level
   * @param name the name of the field
   */
  public Optional<SpecProblem> warningAboutEmpty(String prefix, String name) {
    var known = fieldsAt(prefix);
    var parts = name.split(":", 2);
    String reason;
    if (parts.length == 2 && (known.isEmpty() || known.contains(parts[0]))) {
      reason =
          "is ignored, because no space follows its colon; write %s: %s%s"
              .formatted(parts[0], parts[1], known.isEmpty() ? " " + OR_QUOTES : "");
    } else if (known.isEmpty() && name.matches("(?s).*[=\\s].*")) {
      reason = "has no value, so it is ignored; write it as name: value " + OR_QUOTES;
    } else if (!known.isEmpty() && !known.contains(name)) {
      reason =
          "is unknown and has no value, so it is ignored; "
              + (prefix.startsWith("spec.") ? alternatives(known, name) : "remove it")
              + (parts.length == 2 ? " " + OR_QUOTES : "");
    } else {
      return Optional.empty();
    }
    return Optional.of(SpecProblem.at(prefix + name, reason));
  }

  /** The valid field names of the object at this path; empty if the object accepts any name. */
  private Collection<String> fieldsAt(String prefix) {
    return switch (prefix) {
      case "" -> ROOT_FIELDS;
      case "metadata." -> MetadataRules.FIELDS;
      default -> Json.names(schemaOf(prefix).path("properties"));
    };
  }

  /** The problems of the metadata of any kind of object. */
  public static List<SpecProblem> metadataProblems(JsonNode metadata) {
    return MetadataRules.problems(metadata);
  }

  private String alternatives(String field) {
    int dot = field.lastIndexOf('.');
    return alternatives(fieldsAt(field.substring(0, dot + 1)), field.substring(dot + 1));
  }

  private String alternatives(Collection<String> known, String given) {
    var similar = only(known.stream().filter(name -> isSimilar(name, given)));
    var elsewhere = only(pathsBelow("spec").filter(path -> path.endsWith("." + given)));
    if (similar.isPresent()) {
      return "did you mean " + similar.get() + elsewhere.map(" or "::concat).orElse("") + "?";
    }
    if (known.isEmpty()) {
      return "remove it";
    }
    var fields = String.join(", ", known);
    return elsewhere
        .map(path -> "did you mean " + path + "? Valid fields are " + fields)
        .orElse("valid fields are " + fields);
  }

  private static Optional<String> only(Stream<String> candidates) {
    var all = candidates.toList();
    return all.size() == 1 ? Optional.of(all.getFirst()) : Optional.empty();
  }

  private Stream<String> pathsBelow(String path) {
    var field = schemaOf(path);
    if (field.has("items")) {
      return pathsBelow(path + "[]");
    }
    return Json.names(field.path("properties")).stream()
        .map(name -> path + "." + name)
        .flatMap(child -> Stream.concat(Stream.of(child), pathsBelow(child)));
  }

  /** Whether either name is a prefix of the other, ignoring case. */
  private static boolean isSimilar(String left, String right) {
    return left.regionMatches(true, 0, right, 0, Math.min(left.length(), right.length()));
  }

  private String explain(FieldError error, JsonNode resource) {
    var field = schemaOf(error.field());
    var values = field.path("enum").valueStream().map(JsonNode::asText).toList();
    var message = error.message();
    var value = resource.at("/" + error.field().replace("]", "").replaceAll("[.\\[]", "/"));
    return switch (error.kind()) {
      case REQUIRED ->
          "is missing; "
              + (values.isEmpty() ? "add it" : "set it to one of " + String.join(", ", values));
      case PATTERN -> {
        var pattern = field.path("pattern").asText();
        // A space in a list item suggests a missing dash: YAML appends a line without a dash to the
        // previous item.
        boolean mayLackDash = error.field().endsWith("]") && value.asText().strip().contains(" ");
        yield TextForm.of(pattern).map(form -> form.explain(value, pattern)).orElse(message)
            + (mayLackDash ? " for a single item, or start each item with a dash and a space" : "");
      }
      case NOT_STRING ->
          durationRemedy(field)
              .map(remedy -> "must be a duration with a unit; " + remedy)
              .orElse(message + "; write one value in quotes");
      case NOT_ARRAY ->
          value.isObject()
              ? "must be a list; put a dash and a space before the first field of each item"
              : message + "; write a list, such as [a, b]";
      case NOT_OBJECT ->
          message
              + (value.asText().matches("\\w+:[^\\s/].*") ? "; put a space after the colon" : "");
      default -> message;
    };
  }

  /**
   * The message of the field's duration rule in the CRD, which states the valid range. Empty if the
   * field is not a duration.
   */
  private static Optional<String> durationRemedy(JsonNode field) {
    return field
        .path("x-kubernetes-validations")
        .valueStream()
        .filter(check -> check.path("rule").asText().contains("duration(self)"))
        .map(check -> check.path("message").asText())
        .findFirst();
  }

  private JsonNode schemaOf(String path) {
    var found = schema;
    for (var step : path.split("[.\\[]")) {
      if (step.endsWith("]")) {
        found = found.path("items");
      } else {
        found =
            found.has("properties")
                ? found.path("properties").path(step)
                : found.path("additionalProperties");
      }
    }
    return found;
  }
}
