package io.hamstring.e2e.chart;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.TemplateCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the operator's chart with Helm 3. */
final class Chart {

  static final Path FOLDER = Path.of("../../helm/hamstring-operator").toAbsolutePath().normalize();

  static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

  /** Leaves out the CRD, which is nine tenths of the output. */
  static final String WITHOUT_CRD = "crds: {install: false}\n";

  /** Values that enable all objects for Prometheus and Grafana. */
  static final String WITH_MONITORING =
      """
      prometheusRule: {enabled: true}
      dashboards: {enabled: true}
      metrics: {serviceMonitor: {enabled: true}, podMonitor: {enabled: true}}
      """;

  private Chart() {}

  private static final Path CHART_WITH_TESTS = withTestsAsObjects();

  /** Renders a release {@code hamstring} in the namespace {@code ops}, including hooks. */
  static String render(String values) {
    return render(CHART_WITH_TESTS, values);
  }

  static String render(String release, String namespace, String values) {
    return render(CHART_WITH_TESTS, release, namespace, values);
  }

  /**
   * Copies the chart with its tests as ordinary objects, because helm-java does not print hooks.
   */
  private static Path withTestsAsObjects() {
    return copy((file, text) -> text.replace("helm.sh/hook: test", "example.org/hook: test"));
  }

  /**
   * Copies the chart and edits each file.
   *
   * @param edit gets the name and the text of a file, and returns the new text
   */
  static Path copy(BinaryOperator<String> edit) {
    try (var files = Files.walk(FOLDER)) {
      var copy = Files.createTempDirectory("chart").resolve("hamstring-operator");
      for (var file : files.filter(Files::isRegularFile).toList()) {
        var name = FOLDER.relativize(file);
        var target = copy.resolve(name);
        Files.createDirectories(target.getParent());
        Files.writeString(target, edit.apply(name.toString(), Files.readString(file)));
      }
      return copy;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String render(Path chart, String values) {
    return render(chart, "hamstring", "ops", values);
  }

  private static String render(Path chart, String release, String namespace, String values) {
    try {
      var file = Files.createTempFile("values", ".yaml");
      try {
        Files.writeString(file, values);
        return template(chart, release, namespace).withValuesFile(file).call();
      } finally {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * @param values values for {@code --set}
   */
  static String render(String release, String namespace, Map<String, String> values) {
    var template = template(CHART_WITH_TESTS, release, namespace);
    values.forEach(template::set);
    return template.call();
  }

  private static TemplateCommand template(Path chart, String release, String namespace) {
    return new Helm(chart)
        .template()
        .withName(release)
        .withNamespace(namespace)
        .withKubeVersion("1.30.0");
  }

  /**
   * Installs or upgrades a chart as the release {@code hamstring} in {@code ops}.
   *
   * @param kubeconfig a file, because helm-java 0.0.21 connects to localhost:8080 if it gets the
   *     text
   */
  static void upgradeInstall(Path chart, Path kubeconfig, Map<String, String> values) {
    var upgrade = new Helm(chart).upgrade().install().withName("hamstring").withNamespace("ops");
    values.forEach(upgrade::set);
    upgrade.createNamespace().withKubeConfig(kubeconfig).call();
  }

  static void uninstall(Path kubeconfig) {
    Helm.uninstall("hamstring")
        .ignoreNotFound()
        .withNamespace("ops")
        .withKubeConfig(kubeconfig)
        .call();
  }

  /** Parses all objects in the rendered text. */
  static List<ObjectNode> objects(String rendered) {
    try (var documents = YAML.readerFor(ObjectNode.class).<ObjectNode>readValues(rendered)) {
      var objects = new ArrayList<ObjectNode>();
      while (documents.hasNextValue()) {
        var object = documents.nextValue();
        if (object != null && !object.isEmpty()) {
          objects.add(object);
        }
      }
      return objects;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Stream<ObjectNode> findAll(String rendered, String kind) {
    return objects(rendered).stream().filter(o -> o.path("kind").asText().equals(kind));
  }

  static ObjectNode findOnly(String rendered, String kind) {
    var found = findAll(rendered, kind).toList();
    if (found.size() != 1) {
      throw new AssertionError(found.size() + " objects of kind " + kind);
    }
    return found.get(0);
  }

  static String toYaml(ObjectNode object) {
    try {
      return YAML.writeValueAsString(object);
    } catch (JsonProcessingException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** The environment variables of the operator: each value, or the JSON of its source. */
  static Map<String, String> variables(String rendered) {
    return findOnly(rendered, "Deployment")
        .at("/spec/template/spec/containers/0/env")
        .valueStream()
        .collect(
            Collectors.toMap(
                variable -> variable.get("name").asText(),
                variable ->
                    variable.has("value")
                        ? variable.get("value").textValue()
                        : variable.get("valueFrom").toString()));
  }

  /** Renders the notes that Helm prints after an installation. */
  static String notes(String values) throws IOException {
    var chart = copy((file, text) -> text);
    Files.writeString(
        chart.resolve("templates/notes.yaml"),
        "kind: Notes\ntext: {{ include (print .Template.BasePath \"/NOTES.txt\") . | toJson }}");
    return findOnly(render(chart, values), "Notes").get("text").asText();
  }
}
