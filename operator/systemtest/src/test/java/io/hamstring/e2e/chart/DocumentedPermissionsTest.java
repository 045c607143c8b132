package io.hamstring.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tables in security.md list exactly the permissions that the chart gives the operator. */
class DocumentedPermissionsTest {

  private record Permission(
      String namespace, String group, String resource, String verb, String name) {}

  @Test
  void defaultPermissionsAreDocumented() throws IOException {
    assertThat(documented("Always")).containsExactlyInAnyOrderElementsOf(granted(Map.of()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rbac.secrets.security[0]=dns",
        "rbac.allSecrets=true",
        "rbac.standby=true",
        "replicaCount=2",
        "webhook.enabled=true"
      })
  void permissionsThatAValueAddsAreDocumented(String value) throws IOException {
    var parts = value.split("=");
    var added = granted(Map.of(parts[0], parts[1]));
    added.removeAll(documented("Always"));

    assertThat(documented("With `" + value + "`")).containsExactlyInAnyOrderElementsOf(added);
  }

  private static Set<Permission> documented(String heading) throws IOException {
    var lines = Files.readAllLines(Path.of("../../operator/docs/security.md"));
    assertThat(lines).contains("### " + heading);
    var rows =
        lines.stream()
            .skip(lines.indexOf("### " + heading))
            .dropWhile(line -> !line.startsWith("|---"))
            .skip(1)
            .takeWhile(line -> line.startsWith("|"))
            .toList();
    var permissions = new HashSet<Permission>();
    for (var row : rows) {
      var cells =
          Stream.of(row.replaceAll("[` ]", "").substring(1).split("\\|"))
              .map(cell -> List.of(cell.split(",")))
              .toList();
      for (var namespace : cells.get(0)) {
        permissions.addAll(
            combine(namespace, cells.get(1), cells.get(2), cells.get(3), cells.get(4)));
      }
    }
    return permissions;
  }

  /** With {@code watchNamespaces}, all roles of the chart are the operator's. */
  private static Set<Permission> granted(Map<String, String> values) {
    var all = new HashMap<>(values);
    all.putAll(Map.of("watchNamespaces[0]", "watched", "crds.install", "false"));
    var permissions = new HashSet<Permission>();
    for (var object : Chart.objects(Chart.render("hamstring", "hamstring", all))) {
      var namespace = object.at("/metadata/namespace").asText("cluster-wide");
      for (var rule : object.path("rules")) {
        permissions.addAll(
            combine(
                namespace.replace("hamstring", "own"),
                texts(rule.path("apiGroups")),
                texts(rule.path("resources")),
                texts(rule.path("verbs")),
                texts(rule.path("resourceNames"))));
      }
    }
    return permissions;
  }

  /** A list of a rule, in the words of the tables. */
  private static List<String> texts(JsonNode list) {
    var texts = new ArrayList<String>();
    list.forEach(entry -> texts.add(entry.asText().isEmpty() ? "core" : entry.asText()));
    return texts.isEmpty() ? List.of("all") : texts;
  }

  private static List<Permission> combine(
      String namespace,
      List<String> groups,
      List<String> resources,
      List<String> verbs,
      List<String> names) {
    var permissions = new ArrayList<Permission>();
    for (var group : groups) {
      for (var resource : resources) {
        for (var verb : verbs) {
          names.forEach(
              name -> permissions.add(new Permission(namespace, group, resource, verb, name)));
        }
      }
    }
    return permissions;
  }
}
