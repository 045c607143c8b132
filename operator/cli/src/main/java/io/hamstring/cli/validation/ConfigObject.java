package io.hamstring.cli.validation;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.cli.apiserver.ResourceValidator;
import io.hamstring.contract.PrintableText;
import io.hamstring.operator.spec.SecretKeyReference.Kind;
import io.hamstring.operator.spec.SecretKeyReference.Source;
import io.hamstring.operator.spec.SpecProblem;
import io.hamstring.operator.yaml.YamlDocument;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A Secret or ConfigMap in a YAML file. The problems reported for it never quote the value of an
 * entry.
 */
public record ConfigObject(Kind kind, YamlDocument document) {

  private static final String KEY = "(?!\\.$|\\.\\.)[-\\w.]{1,253}";

  /** The Secrets and ConfigMaps among these documents, except those that SOPS has encrypted. */
  public static List<ConfigObject> in(List<YamlDocument> documents) {
    var objects = new ArrayList<ConfigObject>();
    for (var document : documents) {
      var content = document.content();
      // Skip objects of other API groups, which can also have a kind named Secret or ConfigMap.
      if (!content.has("sops") && !content.path("apiVersion").asText().contains(".")) {
        for (var kind : Kind.values()) {
          if (nameOf(kind).equalsIgnoreCase(content.path("kind").asText())) {
            objects.add(new ConfigObject(kind, document));
          }
        }
      }
    }
    return objects;
  }

  private static String nameOf(Kind kind) {
    return kind == Kind.SECRET ? "Secret" : "ConfigMap";
  }

  public Source source() {
    return new Source(kind, document.content().at("/metadata/name").asText());
  }

  /**
   * Whether a pipeline in this namespace can use the object. An object without a namespace belongs
   * to the pipeline's namespace.
   */
  public boolean isIn(String namespace) {
    var own = document.content().at("/metadata/namespace").asText();
    return own.isEmpty() || own.equals(namespace);
  }

  /** The decoded values by key. Call it only if there are no {@link #problems}. */
  public Map<String, byte[]> entries() {
    var entries = new TreeMap<String, byte[]>();
    document
        .content()
        .path(base64Field())
        .forEachEntry((key, value) -> entries.put(key, decoded(value).orElseThrow()));
    document
        .content()
        .path(textField())
        .forEachEntry((key, value) -> entries.put(key, value.asText("").getBytes(UTF_8)));
    return entries;
  }

  /**
   * The reasons why the API server would reject this object. Each text begins with the file name
   * and the line number.
   */
  public List<String> problems(String file) {
    var content = document.content();
    var problems = new ArrayList<>(ResourceValidator.metadataProblems(content.path("metadata")));
    if (!content.path("apiVersion").asText().equals("v1")) {
      problems.add(SpecProblem.at("apiVersion", "must be v1"));
    }
    if (!content.path("kind").asText().equals(nameOf(kind))) {
      problems.add(SpecProblem.at("kind", "must be " + nameOf(kind)));
    }
    content.forEachEntry(
        (field, value) -> {
          if (field.equals(textField()) || field.equals(base64Field())) {
            problems.addAll(entryProblems(field, value));
          } else if (!List.of("apiVersion", "kind", "metadata", "immutable").contains(field)
              && !(field.equals("type") && kind == Kind.SECRET)) {
            problems.add(
                SpecProblem.at(field, "is unknown", "write the entries below " + textField()));
          }
        });
    return problems.stream()
        .map(
            problem ->
                "%s:%d: %s, %s"
                    .formatted(
                        file, document.lineOf(problem.field().path()), source(), problem.message()))
        .map(PrintableText::of)
        .toList();
  }

  private List<SpecProblem> entryProblems(String field, JsonNode entries) {
    if (!entries.isObject() && !entries.isNull()) {
      return List.of(SpecProblem.at(field, "must be a map with one 'key: value' per line"));
    }
    var problems = new ArrayList<SpecProblem>();
    entries.forEachEntry(
        (key, value) -> {
          var path = field + "." + key;
          if (!key.matches(KEY)) {
            problems.add(
                SpecProblem.at(
                    path, "is not a valid key", "use letters, digits, '-', '_' and '.'"));
          } else if (!value.isTextual() && !value.isNull()) {
            problems.add(SpecProblem.at(path, "must be a string", "write the value in quotes"));
          } else if (field.equals(base64Field()) && decoded(value).isEmpty()) {
            problems.add(
                SpecProblem.at(path, "is not Base64", "write plain text below " + textField()));
          }
        });
    return problems;
  }

  /** Decodes Base64 as Kubernetes does: line breaks are ignored, and padding is required. */
  private static Optional<byte[]> decoded(JsonNode value) {
    var text = value.asText("").replaceAll("[\r\n]", "");
    try {
      return text.length() % 4 == 0
          ? Optional.of(Base64.getDecoder().decode(text))
          : Optional.empty();
    } catch (IllegalArgumentException noBase64) {
      return Optional.empty();
    }
  }

  private String textField() {
    return kind == Kind.SECRET ? "stringData" : "data";
  }

  private String base64Field() {
    return kind == Kind.SECRET ? "data" : "binaryData";
  }
}
