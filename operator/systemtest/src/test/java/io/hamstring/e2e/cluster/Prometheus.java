package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A Prometheus on the node, which scrapes the operator and has the alerts of the chart. */
record Prometheus(Kubernetes kubernetes) {

  private static final String API = "/api/v1/nodes/node:9090/proxy/api/v1/";

  /** It ends with the cluster. */
  static Prometheus start(Kubernetes kubernetes, Path folder) throws IOException {
    var rule =
        kubernetes.run(
            "helm",
            "template",
            "hamstring",
            TestOperator.CHART,
            "--namespace=hamstring",
            "--set=prometheusRule.enabled=true",
            "--show-only=templates/prometheusrule.yaml");
    Files.writeString(folder.resolve("rules.yaml"), rule.split("\nspec:\n", 2)[1]);
    var operator =
        kubernetes.kubectl(
            "-n hamstring get service hamstring-operator -o jsonpath={.spec.clusterIP}:{.spec.ports[0].port}");
    Files.writeString(
        folder.resolve("prometheus.yaml"),
        """
        global: {scrape_interval: 5s, evaluation_interval: 5s}
        rule_files: [rules.yaml]
        scrape_configs:
          - job_name: hamstring-operator
            honor_labels: true
            static_configs: [{targets: ["%s"], labels: {namespace: hamstring}}]
        """
            .formatted(operator));
    kubernetes
        .command(
            "prometheus",
            "--config.file=" + folder.resolve("prometheus.yaml"),
            "--storage.tsdb.path=" + folder.resolve("prometheus"),
            "--web.listen-address=" + Kubernetes.NODE + ":9090")
        .redirectOutput(folder.resolve("prometheus.log").toFile())
        .start();
    var prometheus = new Prometheus(kubernetes);
    within(60, () -> assertThat(prometheus.values("up")).containsExactly(1.0));
    return prometheus;
  }

  private JsonNode series(String query) {
    var path = API + "query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8);
    return kubernetes.get(path, JsonNode.class).at("/data/result");
  }

  List<Double> values(String query) {
    return series(query).valueStream().map(one -> one.at("/value/1").asDouble()).toList();
  }

  List<String> alertNames(String query) {
    return series(query).findValuesAsText("alertname").stream().distinct().toList();
  }

  /** The descriptions of the present alerts. */
  List<String> descriptions() {
    return kubernetes.get(API + "alerts", JsonNode.class).findValuesAsText("description");
  }
}
