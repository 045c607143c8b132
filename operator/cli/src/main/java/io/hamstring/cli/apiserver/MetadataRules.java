package io.hamstring.cli.apiserver;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.operator.spec.SpecProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** What Kubernetes requires of the names, labels and annotations of every object. */
final class MetadataRules {

  private static final String DNS_LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
  private static final String SUBDOMAIN = "(?=[^/]{1,253}(/|$))%1$s(\\.%1$s)*".formatted(DNS_LABEL);
  private static final String SHORT_NAME = "[A-Za-z0-9]([-\\w.]{0,61}[A-Za-z0-9])?";
  private static final String KEY = "(" + SUBDOMAIN + "/)?" + SHORT_NAME;
  private static final String SHORT_NAME_RULE =
      "use at most 63 letters, digits and '-', '_' or '.', with a letter or digit at each end";
  static final Set<String> FIELDS =
      Set.of(
          "annotations",
          "creationTimestamp",
          "deletionGracePeriodSeconds",
          "deletionTimestamp",
          "finalizers",
          "generateName",
          "generation",
          "labels",
          "managedFields",
          "name",
          "namespace",
          "ownerReferences",
          "resourceVersion",
          "selfLink",
          "uid");

  private MetadataRules() {}

  static List<SpecProblem> problems(JsonNode metadata) {
    var problems = new ArrayList<SpecProblem>();
    Json.names(metadata).stream()
        .filter(name -> !FIELDS.contains(name))
        .forEach(
            name -> problems.add(SpecProblem.at("metadata." + name, "is unknown", "remove it")));
    if (!metadata.has("name")) {
      problems.add(SpecProblem.at("metadata.name", "is missing", "add it"));
    } else if (!matches(metadata.get("name"), SUBDOMAIN)) {
      problems.add(notDnsName("name", metadata));
    }
    if (metadata.has("namespace")
        && !matches(metadata.get("namespace"), "|(?=.{1,63}$)" + DNS_LABEL)) {
      problems.add(notDnsName("namespace", metadata));
    }
    problems.addAll(entryProblems("labels", metadata, "|" + SHORT_NAME));
    problems.addAll(entryProblems("annotations", metadata, "(?s).*"));
    return problems;
  }

  private static boolean matches(JsonNode value, String pattern) {
    return value.isTextual() && value.asText().matches(pattern);
  }

  private static SpecProblem notDnsName(String field, JsonNode metadata) {
    return SpecProblem.at(
        "metadata." + field,
        "is " + metadata.get(field),
        "use a string of at most 63 lower-case letters, digits and '-', with a letter or digit"
            + " at each end"
            + TextForm.NAME.suggestion(metadata.get(field).asText(), "(?=.{1,63}$)" + DNS_LABEL));
  }

  private static List<SpecProblem> entryProblems(
      String field, JsonNode metadata, String valuePattern) {
    if (metadata.has(field) && !metadata.get(field).isObject()) {
      return List.of(
          SpecProblem.at("metadata." + field, "must be a map, such as {team: security}"));
    }
    var problems = new ArrayList<SpecProblem>();
    for (var entry : metadata.path(field).properties()) {
      var path = "metadata." + field + "." + entry.getKey();
      if (!entry.getKey().matches(KEY)) {
        problems.add(
            SpecProblem.at(
                path,
                "is not a valid key",
                "after an optional domain and '/', " + SHORT_NAME_RULE));
      } else if (!entry.getValue().isTextual()) {
        problems.add(SpecProblem.at(path, "must be of type string", "write one value in quotes"));
      } else if (!matches(entry.getValue(), valuePattern)) {
        problems.add(SpecProblem.at(path, "is " + entry.getValue(), SHORT_NAME_RULE));
      }
    }
    return problems;
  }
}
