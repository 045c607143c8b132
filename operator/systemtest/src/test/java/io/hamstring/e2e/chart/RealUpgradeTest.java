package io.hamstring.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hamstring.broker.ChildProcess;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.controller.OperatorSettings;
import io.hamstring.operator.desired.WorkerImage;
import io.hamstring.operator.spec.PipelinePolicy;
import io.hamstring.operator.telemetry.TimeScale;
import io.hamstring.operator.webhook.WebhookSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the upgrade tests with Helm and a kube-apiserver. Skipped if none is installed. */
@Tag("slow")
class RealUpgradeTest extends UpgradeContract {

  private static final Pattern CRD_COMMAND =
      Pattern.compile("helm template .* templates/crd.yaml \\|\\s+kubectl .*");
  private static final String WEBHOOK = "hamstring-operator-webhook";

  @TempDir private static Path folder;

  private static RealApiServer server;
  private static Path kubeconfig;
  private static KubernetesClient client;

  @AutoClose private HamstringOperator next;

  @Override
  @BeforeEach
  void install() throws IOException {
    assumeThat(RealApiServer.isAvailable()).as("an API server of this kind").isTrue();
    if (server == null) {
      server = RealApiServer.start();
      client = server.client();
      kubeconfig = Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
    }
    super.install();
  }

  @Override
  @AfterEach
  void removeAll() {
    if (server != null) {
      super.removeAll();
    }
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      client.close();
      server.close();
    }
  }

  @Override
  KubernetesClient client() {
    return client;
  }

  @Override
  void helmUpgradeInstall(Path chart) {
    Chart.upgradeInstall(chart, kubeconfig, Map.of());
  }

  @Override
  void helmUninstall() {
    Chart.uninstall(kubeconfig);
  }

  @Test
  void commandInTheNotesUpdatesACrdThatWasAppliedAsTheManualSays() throws IOException {
    helmUninstall();
    crd().delete();
    eventually(() -> assertThat(crd().get()).isNull());
    var manual = Files.readString(Path.of("../docs/installation.md"));
    run(crdCommandIn(manual).replace("helm/hamstring-operator", PREVIOUS_CHART.toString()));
    assertThat(hasNewField()).isFalse();

    run(crdCommandIn(Chart.notes(Chart.WITHOUT_CRD)).replace("CHART", Chart.FOLDER.toString()));

    assertThat(hasNewField()).isTrue();
  }

  private static String crdCommandIn(String text) {
    return CRD_COMMAND.matcher(text).results().findFirst().orElseThrow().group();
  }

  private static void run(String command) throws IOException {
    var log = Files.createTempFile(folder, "command", ".log");
    var shell =
        new ProcessBuilder("bash", "-eo", "pipefail", "-c", command)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    shell.environment().put("KUBECONFIG", kubeconfig.toString());
    shell.environment().put("HOME", folder.toString());
    shell.environment().put("PATH", RealApiServer.FOLDER + "/bin:" + System.getenv("PATH"));
    var process = ChildProcess.start(shell);
    if (!process.waitFor(Duration.ofMinutes(1))) {
      process.kill();
    }
    assertThat(process.exitValue()).as("%s%n%s", command, Files.readString(log)).contains(0);
  }

  /** An uninstall leaves the certificate's Secret, and the Lease until it is released. */
  @Test
  void webhookOfAReinstalledReleaseIsTrustedAsSoonAsTheLeaseIsWon() {
    var values = Map.of("replicaCount", "2", "webhook.enabled", "true");
    Chart.upgradeInstall(Chart.FOLDER, kubeconfig, values);
    try (var previous = operatorWithWebhook("previous")) {
      awaitReady(previous);
      awaitLeader("previous");
      eventually(() -> assertThat(caBundle()).isEqualTo(storedAuthority()));
      helmUninstall();
      Chart.upgradeInstall(Chart.FOLDER, kubeconfig, values);
      next = operatorWithWebhook("next");
      awaitReady(next);
      assertThat(caBundle()).as("before the election").isNull();
    }
    awaitLeader("next");

    await()
        .atMost(Duration.ofSeconds(15))
        .untilAsserted(() -> assertThat(caBundle()).isEqualTo(storedAuthority()));
  }

  private static HamstringOperator operatorWithWebhook(String pod) {
    return HamstringOperator.start(
        client,
        new OperatorSettings(
            Set.of("ops"),
            WorkerImage.of("hamstring-worker:test"),
            OperatorSettings.DEFAULT_POLL_INTERVAL,
            TimeScale.REAL_TIME,
            new InetSocketAddress("127.0.0.1", 0),
            pod,
            new WebhookSettings("127.0.0.1", 0, "ops", WEBHOOK, WEBHOOK, "ops-" + WEBHOOK),
            "ops",
            OptionalInt.empty(),
            PipelinePolicy.NONE,
            /* disruptionBudgets= */ true));
  }

  /** Readiness requires a certificate, so the first check has run. */
  private static void awaitReady(HamstringOperator operator) {
    var address = URI.create("http://127.0.0.1:" + operator.httpPort() + "/readyz");
    eventually(() -> address.toURL().openStream().close());
  }

  private static void awaitLeader(String pod) {
    var lease = client.leases().inNamespace("ops").withName("hamstring-operator");
    eventually(() -> assertThat(lease.get().getSpec().getHolderIdentity()).isEqualTo(pod));
  }

  private static String caBundle() {
    var configurations = client.admissionRegistration().v1().validatingWebhookConfigurations();
    var webhook = configurations.withName("ops-" + WEBHOOK).get().getWebhooks().get(0);
    return webhook.getClientConfig().getCaBundle();
  }

  private static String storedAuthority() {
    return client.secrets().inNamespace("ops").withName(WEBHOOK).get().getData().get("ca.crt");
  }
}
