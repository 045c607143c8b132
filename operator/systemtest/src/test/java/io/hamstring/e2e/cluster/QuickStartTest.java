package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.within;
import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands of the quick start lead from an empty cluster to an alert in Prometheus. */
@Tag("nightly")
@Tag("alerts")
class QuickStartTest {

  /** A block of commands, and the output that directly follows it. */
  private static final Pattern STEP =
      Pattern.compile("```sh\n(?<commands>[^`]*)```\n(?:\n```text\n(?<output>[^`]*)```)?");

  private static final String VARIABLES =
      "export REGISTRY=docker.io/library PROMETHEUS=prometheus\n";

  @Test
  void thePageLeadsFromHelmToAnAlert() throws IOException {
    var page = Files.readString(Kubernetes.ROOT.resolve("operator/docs/quick-start.md"));
    var parts = page.split("\n## Clean up\n");
    var folder = TestCluster.newFolder(getClass());
    try (var kubernetes = new Kubernetes(folder.resolve("cluster.log"))) {
      kubernetes.awaitReady();
      try {
        List.of("PrometheusRule", "ServiceMonitor", "PodMonitor")
            .forEach(kind -> defineResourceOfPrometheusOperator(kubernetes, kind));
        follow(kubernetes, parts[0]);
        awaitAlert(kubernetes, folder);
        follow(kubernetes, parts[1]);
      } catch (AssertionError | RuntimeException failure) {
        Evidence.collect(kubernetes, folder.resolve("end"));
        throw failure;
      }
    }
  }

  /** Runs each block, and expects the output that the page shows, in which "..." is any text. */
  private static void follow(Kubernetes kubernetes, String text) {
    var steps = STEP.matcher(text).results().toList();
    assertThat(steps).isNotEmpty();
    for (var step : steps) {
      var commands = VARIABLES + step.group("commands").replaceAll("(?m)^export .*\n", "");
      var output = kubernetes.run("bash", "-euo", "pipefail", "-c", commands);
      TestCluster.report("quick start", commands + output);
      if (step.group("output") != null) {
        var shown =
            Stream.of(step.group("output").split("\\n|\\.{3}")).filter(not(String::isBlank));
        assertThat(output).containsSubsequence(shown.toList());
      }
    }
  }

  /** The cluster has no Prometheus Operator, so Prometheus runs on the node with the same rules. */
  private static void awaitAlert(Kubernetes kubernetes, Path folder) throws IOException {
    assertThat(kubernetes.kubectl("-n hamstring get prometheusrules -l release=prometheus -o yaml"))
        .contains("HamstringPoisonRecords");
    var prometheus = Prometheus.start(kubernetes, folder);
    within(
        180,
        () ->
            assertThat(prometheus.alertNames("ALERTS{alertstate='firing'}"))
                .containsExactly("HamstringPoisonRecords"));
  }

  private static void defineResourceOfPrometheusOperator(Kubernetes kubernetes, String kind) {
    var plural = kind.toLowerCase(Locale.ROOT) + "s";
    kubernetes.apply(
        """
        {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
          metadata: {name: %2$s.monitoring.coreos.com},
          spec: {group: monitoring.coreos.com, scope: Namespaced, names: {kind: %1$s, plural: %2$s},
            versions: [{name: v1, served: true, storage: true,
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}
        """
            .formatted(kind, plural));
  }
}
