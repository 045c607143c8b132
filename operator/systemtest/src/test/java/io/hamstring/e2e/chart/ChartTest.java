package io.hamstring.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.marcnuri.helm.Helm;
import com.sun.net.httpserver.HttpServer;
import io.hamstring.contract.BuildInfo;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the objects that Helm 3 renders from the chart with different values. */
class ChartTest {

  private static final Path CRD = Path.of("../../crds/hamstringpipelines.hamstring.io-v1.yml");
  private static final Path CHART_CRD =
      Chart.FOLDER.resolve("files/hamstringpipelines.hamstring.io-v1.yml");
  private static final Path EXPECTED_FOLDER = Path.of("src/test/resources/io/hamstring/e2e/chart");

  private static final String ALL_OPTIONS =
      Chart.WITH_MONITORING
          + """
          replicaCount: 2
          image: {repository: registry.example/operator, digest: "sha256:%1$s"}
          worker: {image: {repository: registry.example/worker, tag: "1.0", pullPolicy: Always}, disruptionBudgets: false}
          imagePullSecrets: [{name: one}, {name: two}]
          serviceAccount: {annotations: {example.org/role: reader}}
          rbac: {secrets: {security: [kafka-ca]}}
          log: {level: DEBUG, format: text}
          extraEnv:
            - {name: EXAMPLE_LIMIT, value: "1800000"}
            - {name: EXAMPLE_KEY, valueFrom: {secretKeyRef: {name: example, key: word}}}
          javaOptions: [-XX:+HeapDumpOnOutOfMemoryError, -XX:HeapDumpPath=/tmp]
          kafka: {allowedTokenUrls: ["https://login.example.com/token", "file:///run/kafka/token"]}
          commonLabels: {team: security}
          commonAnnotations: {example.org/owner: someone}
          podLabels: {tier: control}
          podAnnotations: {example.org/scrape: "no"}
          priorityClassName: system-cluster-critical
          nodeSelector: {kubernetes.io/os: linux}
          tolerations: [{key: control, operator: Exists}]
          affinity: {nodeAffinity: {}}
          topologySpreadConstraints:
            - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule}
          extraVolumes: [{name: more, emptyDir: {}}]
          extraVolumeMounts: [{name: more, mountPath: /more}]
          networkPolicy:
            enabled: true
            metricsFrom: [{namespaceSelector: {matchLabels: {name: monitoring}}}]
            egress: [{ports: [{port: 9092, protocol: TCP}]}]
          test: {bootstrapServers: "kafka:9092"}
          """
              .formatted("0123456789abcdef".repeat(4));

  private static final String NAMESPACED = "watchNamespaces: [a, b, a]\n";

  @TempDir private Path folder;

  static Stream<String> matrix() {
    var scopes = List.of("", NAMESPACED);
    var settings =
        List.of(
            "",
            ALL_OPTIONS,
            "leaderElection: 'on'",
            "{replicaCount: 3, leaderElection: 'off', podDisruptionBudget: {maxUnavailable: 50%}}",
            "{rbac: {create: false}, serviceAccount: {create: false}}",
            "serviceAccount: {name: another}",
            "{fullnameOverride: " + "n".repeat(70) + ", networkPolicy: {enabled: true}}",
            "{nameOverride: other, metrics: {serviceMonitor: {enabled: true, metricRelabelings: [{action: labeldrop, regex: a}]}}}",
            "{podSecurityContext: {runAsNonRoot: true}, resources: {limits: {cpu: 1}}}",
            "test: {bootstrapServers: 'kafka:9092'}",
            "crds: {keep: false}",
            "{webhook: {enabled: true}, networkPolicy: {enabled: true}}",
            "metrics: {podMonitor: {enabled: true, labels: {release: prometheus}, metricRelabelings: [{action: labeldrop, regex: a}]}}");
    return scopes.stream()
        .flatMap(scope -> settings.stream().map(more -> flow(scope) + "\n" + flow(more)));
  }

  // Converts flow style to block style, so that two documents can be concatenated.
  private static String flow(String values) {
    return values.startsWith("{") ? block(values) : values;
  }

  private static String block(String values) {
    try {
      return Chart.YAML.writeValueAsString(Chart.YAML.readTree(values)).replace("---\n", "");
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void theOperatorsVolumeIsSafeToEvictUnlessTheUserSaysOtherwise() {
    var key = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";

    assertThat(List.of("", key + ": 'tmp,more'", key + ": ''"))
        .map(own -> Chart.render(Chart.WITHOUT_CRD + "podAnnotations: {" + own + "}"))
        .map(rendered -> Chart.findOnly(rendered, "Deployment").findValue(key).asText())
        .containsExactly("tmp", "tmp,more", "");
  }

  @Test
  void lintPasses() {
    var result = new Helm(Chart.FOLDER).lint().strict().call();

    assertThat(result.isFailed()).as("%s", result.getMessages()).isFalse();
  }

  @ParameterizedTest
  @MethodSource("matrix")
  void renderedObjectsAreValid(String values) {
    var rendered = Chart.render(values);

    assertThat(rendered).doesNotContainPattern("[0-9]e\\+").doesNotContain("<no value>");
    for (var object : Chart.objects(rendered)) {
      var model = KubernetesObjectParser.parse(object);
      assertThat(model.getMetadata().getName()).matches("[a-z0-9]([-.a-z0-9]{0,61}[a-z0-9])?");
      assertThat(model.getMetadata().getLabels()).allSatisfy(ChartTest::isLabel);
      if (object.path("kind").asText().startsWith("Cluster")
          || object.path("kind").asText().startsWith("ValidatingWebhook")
          || object.path("kind").asText().startsWith("Custom")) {
        assertThat(object.at("/metadata/namespace").isMissingNode()).isTrue();
      } else {
        assertThat(model.getMetadata().getNamespace()).isIn("ops", "a", "b", "security");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "hamstring, hamstring, hamstring-operator, hamstring-operator",
    "hamstring, ops, hamstring-operator, ops-hamstring-operator",
    "hamstring-operator, ops, hamstring-operator, ops-hamstring-operator",
    "ham, ops, ham-hamstring-operator, ops-ham-hamstring-operator",
    "dns, ops, dns-hamstring-operator, ops-dns-hamstring-operator"
  })
  void namesDoNotRepeatTheReleaseName(
      String release, String namespace, String name, String clusterName) {
    var rendered = Chart.render(release, namespace, "webhook: {enabled: true}");

    assertThat(name(Chart.findOnly(rendered, "Deployment"))).isEqualTo(name);
    assertThat(name(Chart.findOnly(rendered, "ServiceAccount"))).isEqualTo(name);
    assertThat(Chart.findAll(rendered, "ClusterRole"))
        .extracting(ChartTest::name)
        .containsExactlyInAnyOrder(
            clusterName, clusterName + "-view", clusterName + "-edit", clusterName + "-webhook");
    assertThat(variables(rendered))
        .containsEntry("HAMSTRING_WEBHOOK_CONFIGURATION", clusterName + "-webhook");
  }

  /** A release name may have 53 characters, the name of a Service or a label 63. */
  @Test
  void namesOfALongReleaseAreTruncated() {
    var values = ALL_OPTIONS + "webhook: {enabled: true}\nrbac: {standby: true}\n";

    for (var object : Chart.objects(Chart.render("r".repeat(53), "ops", values))) {
      if (!object.path("kind").asText().equals("CustomResourceDefinition")) {
        assertThat(name(object)).matches("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");
      }
    }
  }

  /**
   * Renders the chart with the values of the README's command; {@code .ci/chart} runs the command
   * with Helm 4.
   */
  private static String renderReadmeCommand() throws IOException {
    var readme = Files.readString(Path.of("../../README.md"));
    var command =
        Pattern.compile(
                "helm install (\\S+) helm/hamstring-operator --namespace (\\S+)(?s:(.*?))```")
            .matcher(readme);
    assertThat(command.find()).isTrue();
    var values = new TreeMap<String, String>();
    Pattern.compile("--set ([^=\\s]+)=(\\S+)")
        .matcher(command.group(3))
        .results()
        .forEach(value -> values.put(value.group(1), value.group(2)));
    return Chart.render(command.group(1), command.group(2), values);
  }

  @Test
  void readmeInstallsTheImagesThatItBuilds() throws IOException {
    var operator = Chart.findOnly(renderReadmeCommand(), "Deployment");
    var registry =
        Pattern.compile("-Dhamstring.image.registry=(\\S+)")
            .matcher(Files.readString(Path.of("../../README.md")));
    assertThat(registry.find()).isTrue();

    assertThat(operator.at("/spec/template/spec/containers/0/image").asText())
        .startsWith(registry.group(1) + "/hamstring-operator:");
    assertThat(variables(renderReadmeCommand()).get("HAMSTRING_WORKER_IMAGE"))
        .startsWith(registry.group(1) + "/hamstring-worker:");
  }

  private static void isLabel(String key, String value) {
    assertThat(value).matches("([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?");
  }

  @ParameterizedTest
  @CsvSource({"default", "namespaced", "everything"})
  void renderedChartMatchesTheCheckedInFile(String name) throws IOException {
    var values =
        Map.of("default", "", "namespaced", NAMESPACED, "everything", ALL_OPTIONS).get(name);
    var rendered =
        Chart.objects(Chart.render(values + "\n" + Chart.WITHOUT_CRD)).stream()
            .filter(object -> !object.path("kind").asText().equals("PrometheusRule"))
            .filter(object -> !object.path("kind").asText().equals("ConfigMap"))
            .map(Chart::toYaml)
            .collect(Collectors.joining())
            .replace(BuildInfo.CURRENT.version(), "VERSION");
    var golden = EXPECTED_FOLDER.resolve(name + ".yaml");
    if (Boolean.getBoolean("hamstring.renew")) {
      Files.createDirectories(EXPECTED_FOLDER);
      Files.writeString(golden, rendered);
    }

    assertThat(rendered)
        .as(
            "operator/systemtest/%s; if the change is intended, update it with -Dhamstring.renew=true",
            golden)
        .isEqualTo(Files.readString(golden));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replicaCont: 2                                   | replicaCont
          replicaCount: "two"                              | replicaCount
          image: {repositry: x}                            | repositry
          image: {digest: abc}                             | digest
          watchNamespaces: a                               | watchNamespaces
          watchNamespaces: [A_b]                           | watchNamespaces
          leaderElection: maybe                            | leaderElection
          httpPort: 70000                                  | httpPort
          httpPort: "8080"                                 | httpPort
          pollInterval: 5                                 | pollInterval
          pollInterval: five                              | pollInterval
          resources: {limit: {}}                           | limit
          resources: {limits: {cpu: [1]}}                  | cpu
          metrics: {podMonitor: {enable: true}}            | enable
          imagePullSecrets: [reg]                          | imagePullSecrets
          extraEnv: [{name: A, value: 1}]                  | value
          log: {level: LOUD}                               | level
          javaOptions: ["-Xmx1g -Xms1g"]                   | javaOptions
          """)
  void invalidValuesAreRejectedByName(String values, String named) {
    assertThatThrownBy(() -> Chart.render(values))
        .hasMessageContaining("schema")
        .hasMessageContaining(named);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "'1'", "500m", "0.5"})
  void quantitiesMayBeNumbersOrStrings(String cpu) {
    var deployment =
        Chart.findOnly(Chart.render("resources: {limits: {cpu: " + cpu + "}}"), "Deployment");

    assertThat(deployment.at("/spec/template/spec/containers/0/resources/limits/cpu").asText())
        .isEqualTo(cpu.replace("'", ""));
  }

  @Test
  void parentChartMayPassGlobals() throws IOException {
    var parent = folder.resolve("parent");
    Files.createDirectories(parent.resolve("charts"));
    Files.writeString(parent.resolve("Chart.yaml"), "{apiVersion: v2, name: p, version: 0.1.0}");
    new Helm(Chart.FOLDER).packageIt().withDestination(parent.resolve("charts")).call();

    var rendered =
        Chart.render(
            parent, "{global: {a: 1}, hamstring-operator: {enabled: true, replicaCount: 2}}");

    assertThat(Chart.findOnly(rendered, "Deployment").at("/spec/replicas").asInt()).isEqualTo(2);
    assertThatThrownBy(() -> Chart.render(parent, "hamstring-operator: {replicaCont: 2}"))
        .hasMessageContaining("replicaCont");
  }

  @Test
  void chartContainsTheGeneratedCrd() throws IOException {
    assertThat(Files.readString(CHART_CRD))
        .as("the chart's copy of crds/; update it with -Dhamstring.renew=true")
        .isEqualTo(Files.readString(CRD));

    var kept = Chart.findOnly(Chart.render(""), "CustomResourceDefinition");
    var loose = Chart.findOnly(Chart.render("crds: {keep: false}"), "CustomResourceDefinition");

    assertThat(kept.at("/spec")).isEqualTo(generatedCrd().at("/spec"));
    assertThat(kept.at("/metadata/annotations/helm.sh~1resource-policy").asText())
        .isEqualTo("keep");
    assertThat(loose.at("/metadata/annotations/helm.sh~1resource-policy").isMissingNode()).isTrue();
    assertThat(Chart.findAll(Chart.render(Chart.WITHOUT_CRD), "CustomResourceDefinition"))
        .isEmpty();
  }

  private static JsonNode generatedCrd() throws IOException {
    return Chart.YAML.readTree(Files.readString(CRD));
  }

  @Test
  void selectorsAreTheSameForAllValues() {
    for (var values : List.of("", ALL_OPTIONS)) {
      var deployment = Chart.findOnly(Chart.render(values), "Deployment");
      assertThat(deployment.at("/spec/selector/matchLabels"))
          .hasToString(
              "{\"app.kubernetes.io/name\":\"hamstring-operator\","
                  + "\"app.kubernetes.io/instance\":\"hamstring\"}");
    }
  }

  @Test
  void watchedNamespacesNeedNoClusterRoles() {
    var rendered = Chart.render(NAMESPACED);

    assertThat(Chart.findAll(rendered, "ClusterRole")).isEmpty();
    assertThat(Chart.findAll(rendered, "ClusterRoleBinding")).isEmpty();
    assertThat(Chart.findAll(rendered, "Role"))
        .extracting(ChartTest::namespace)
        .containsExactly("a", "b");
    assertThat(Chart.findAll(rendered, "RoleBinding"))
        .extracting(ChartTest::namespace)
        .containsExactly("a", "b");
    assertThat(variables(rendered)).containsEntry("HAMSTRING_WATCH_NAMESPACES", "a,b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "watchNamespaces: [a]", "leaderElection: 'on'"})
  void rolesContainNoWildcardsAndNoSecrets(String values) {
    var rules = new ArrayList<JsonNode>();
    for (var object : Chart.objects(Chart.render(values))) {
      if (object.path("kind").asText().endsWith("Role")) {
        object.path("rules").forEach(rules::add);
      }
    }

    assertThat(rules).isNotEmpty().noneMatch(rule -> rule.toString().contains("\"*\""));
    assertThat(rules).noneMatch(rule -> rule.path("resources").toString().contains("secrets"));
  }

  @Test
  void onlyConfiguredSecretsAreReadable() {
    var named = Chart.render("rbac: {secrets: {security: [kafka-ca, dns]}}");
    var role = Chart.findOnly(named, "Role");

    assertThat(namespace(role)).isEqualTo("security");
    assertThat(role.path("rules"))
        .hasToString(
            "[{\"apiGroups\":[\"\"],\"resources\":[\"secrets\"],"
                + "\"resourceNames\":[\"kafka-ca\",\"dns\"],\"verbs\":[\"get\",\"list\",\"watch\"]}]");
    assertThat(operatorRole(named).toString()).doesNotContain("secrets");
    assertThat(operatorRole(Chart.render("rbac: {allSecrets: true}")).toString())
        .contains(
            "{\"apiGroups\":[\"\"],\"resources\":[\"secrets\"],\"verbs\":[\"get\",\"list\",\"watch\"]}");
  }

  private static JsonNode operatorRole(String rendered) {
    return Chart.findAll(rendered, "ClusterRole")
        .filter(role -> name(role).equals("ops-hamstring-operator"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void oneValueChangesTheRegistryOfAllImages() {
    var rendered =
        Chart.render("{image: {registry: mirror.example/team}, test: {bootstrapServers: 'k:1'}}");

    assertThat(
            Pattern.compile("[^\\s\"]*hamstring-(operator|worker):[^\\s\"]+")
                .matcher(rendered)
                .results())
        .hasSizeGreaterThan(2)
        .allMatch(image -> image.group().startsWith("mirror.example/team/"));
  }

  @Test
  void standbyWorkersRequireSecretPermissions() {
    var rendered = Chart.render("rbac: {standby: true}");

    assertThat(operatorRole(rendered).path("rules").toString())
        .contains("{\"apiGroups\":[\"\"],\"resources\":[\"secrets\"],\"verbs\":[\"create\"]}")
        .contains("\"resources\":[\"pods\"],\"verbs\":[\"get\",\"list\",\"watch\",\"patch\"]");
    assertThat(Chart.findOnly(rendered, "Role").path("rules"))
        .hasToString(
            "[{\"apiGroups\":[\"\"],\"resources\":[\"secrets\"],\"verbs\":[\"create\"]},"
                + "{\"apiGroups\":[\"\"],\"resources\":[\"secrets\"],"
                + "\"resourceNames\":[\"hamstring-operator-roles\"],\"verbs\":[\"get\"]}]");
  }

  @Test
  void webhookNamesMatchTheOperatorSettings() {
    var rendered = Chart.render("{watchNamespaces: [a], webhook: {enabled: true}}");
    var configuration = Chart.findOnly(rendered, "ValidatingWebhookConfiguration");
    var variables = variables(rendered);

    assertThat(variables)
        .containsEntry("HAMSTRING_WEBHOOK", "on")
        .containsEntry(
            "HAMSTRING_WEBHOOK_CONFIGURATION", configuration.at("/metadata/name").asText())
        .containsEntry(
            "HAMSTRING_WEBHOOK_SERVICE",
            configuration.at("/webhooks/0/clientConfig/service/name").asText());
    assertThat(Chart.findAll(rendered, "Service"))
        .anyMatch(
            service ->
                service
                    .at("/metadata/name")
                    .asText()
                    .equals(variables.get("HAMSTRING_WEBHOOK_SERVICE")));
    assertThat(configuration.at("/webhooks/0/namespaceSelector").toString()).contains("[\"a\"]");
    assertThat(Chart.findAll(Chart.render(""), "ValidatingWebhookConfiguration")).isEmpty();
  }

  @Test
  void leaseRoleExistsOnlyWithLeaderElection() {
    assertThat(Chart.findAll(Chart.render("replicaCount: 2"), "Role"))
        .extracting(ChartTest::name)
        .containsExactly("hamstring-operator-lease");
    assertThat(variables(Chart.render("replicaCount: 2")))
        .containsEntry("HAMSTRING_LEADER_ELECTION", "on");
    assertThat(variables(Chart.render(""))).containsEntry("HAMSTRING_LEADER_ELECTION", "off");
    assertThat(Chart.findOnly(Chart.render(""), "Deployment").at("/spec/strategy/type").asText())
        .isEqualTo("Recreate");
  }

  /**
   * The upgrade tests with a real API server depend on this. Here the server only records the
   * requests.
   */
  @Test
  void helmUsesTheServerOfTheKubeconfig() throws IOException {
    var asked = new CopyOnWriteArrayList<String>();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        request -> {
          asked.add(request.getRequestURI().getPath());
          request.sendResponseHeaders(HttpURLConnection.HTTP_NOT_FOUND, -1);
          request.close();
        });
    server.start();
    try {
      var kubeconfig =
          Files.writeString(
              folder.resolve("kubeconfig"),
              """
              apiVersion: v1
              kind: Config
              clusters: [{name: local, cluster: {server: "http://127.0.0.1:%d"}}]
              users: [{name: admin, user: {}}]
              contexts: [{name: local, context: {cluster: local, user: admin}}]
              current-context: local
              """
                  .formatted(server.getAddress().getPort()));

      assertThatThrownBy(() -> Chart.upgradeInstall(Chart.FOLDER, kubeconfig, Map.of()))
          .isNotNull();
      assertThat(asked).isNotEmpty();
      asked.clear();
      assertThatThrownBy(() -> Chart.uninstall(kubeconfig)).isNotNull();
      assertThat(asked).isNotEmpty();
    } finally {
      server.stop(0);
    }
  }

  @Test
  void pullSecretsAreSetOnAllPods() {
    var rendered =
        Chart.render("{imagePullSecrets: [{name: reg}], test: {bootstrapServers: 'k:1'}}");
    var pods = new ArrayList<JsonNode>();
    pods.add(Chart.findOnly(rendered, "Deployment").at("/spec/template/spec"));
    Chart.findAll(rendered, "Pod").map(pod -> pod.path("spec")).forEach(pods::add);

    assertThat(pods)
        .hasSize(3)
        .allMatch(pod -> pod.at("/imagePullSecrets/0/name").asText().equals("reg"));
    assertThat(variables(rendered)).containsEntry("HAMSTRING_WORKER_IMAGE_PULL_SECRETS", "reg");
  }

  @Test
  void appVersionIsTheBuiltVersion() throws IOException {
    var chart = Chart.YAML.readTree(Files.readString(Chart.FOLDER.resolve("Chart.yaml")));

    assertThat(List.of(chart.path("version").asText(), chart.path("appVersion").asText()))
        .containsOnly(BuildInfo.CURRENT.version());
  }

  private static String name(ObjectNode object) {
    return object.at("/metadata/name").asText();
  }

  private static String namespace(ObjectNode object) {
    return object.at("/metadata/namespace").asText();
  }

  private static Map<String, String> variables(String rendered) {
    var variables = new TreeMap<String, String>();
    for (var variable :
        Chart.findOnly(rendered, "Deployment").at("/spec/template/spec/containers/0/env")) {
      variables.put(variable.path("name").asText(), variable.path("value").asText());
    }
    return variables;
  }
}
