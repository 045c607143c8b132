package io.hamstring.e2e.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.hamstring.api.v1alpha1.PipelineCondition;
import io.hamstring.broker.BrokerCertificates;
import io.hamstring.broker.BrokerSecurity;
import io.hamstring.broker.ChildProcess;
import io.hamstring.cli.kubelet.KubeletSettings;
import io.hamstring.cli.runtime.LocalCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * One healthy pipeline beside many broken ones, with real workers and an operator process that has
 * the chart's memory.
 */
@Tag("nightly")
class BrokenNeighboursTest {

  private static final Duration PATIENCE = Duration.ofMinutes(3);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private LocalCluster cluster;
  private ScenarioCluster pipelines;
  private ServerSocket silent;
  private Process operator;

  @BeforeEach
  void start() throws IOException {
    var command =
        new ArrayList<>(
            LocalCluster.workerCommand(List.of(Path.of("target/test-classes").toAbsolutePath())));
    command.set(command.size() - 1, FaultyReportWorkerMain.class.getName());
    var certificates = BrokerCertificates.in(folder.resolve("certificates"));
    cluster =
        LocalCluster.start(
            folder,
            KubeletSettings.of(folder.resolve("pods"), command),
            BrokerSecurity.scramSha512(Map.of("team", "password")).withTls(certificates),
            settings -> settings);
    pipelines =
        new ScenarioCluster(
            cluster, Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers())));
    cluster
        .client()
        .secrets()
        .inNamespace(ScenarioPipeline.NAMESPACE)
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName("kafka")
                .endMetadata()
                .addToData("password", base64("password".getBytes(UTF_8)))
                .addToData("ca.crt", base64(Files.readAllBytes(certificates.authority())))
                .build())
        .create();
    // The kernel accepts connections, but nobody reads from them.
    silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  }

  @AfterEach
  void stop() throws IOException {
    if (operator != null) {
      operator.destroyForcibly().onExit().join();
    }
    silent.close();
    pipelines.close();
  }

  @Test
  void healthyPipelineStaysReadyAndItsKilledWorkerIsFenced() throws IOException {
    var claimant = pipelines.pipeline("claimant").create("stage: {replicas: 0}");
    var edited = pipelines.pipeline("edited").create();
    var healthy =
        pipelines
            .pipeline("healthy")
            .create("stage: {replicas: 2}", "fencing: {enabled: true}", securedPort());
    edited.awaitCondition("Ready", "True", "AllStagesReady");
    healthy
        .awaitCondition("Ready", "True", "AllStagesReady")
        .awaitCondition("Healthy", "True", "NoSymptoms");
    // Otherwise the next operator could emit the VersionProven Event.
    await()
        .atMost(PATIENCE)
        .until(() -> "Proven".equals(healthy.pipeline().getStatus().stages.get(0).versionState));
    cluster.stopOperator();
    var readySince = condition("healthy", "Ready").lastTransitionTime;
    var events = eventsOf(healthy);

    claimant.edit("stage: {replicas: 1, group: " + edited.group() + "}");
    var alias = pipelines.pipeline("alias").create("stage: {group: " + healthy.group() + "}");
    edited.edit("kafka: {producerConfig: {acks: '1'}}");
    createBrokenPipelines();
    var log = folder.resolve("operator.log");
    operator =
        OperatorProcess.start(
            cluster.kubeconfig(),
            "operator",
            0,
            log,
            "-Xmx" + memoryOfTheChart() * 66 / 100,
            "-XX:InitialHeapSize=" + memoryOfTheChart() / 64,
            "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + tokenEndpoint());
    awaitEachProblem();
    alias.awaitCondition("IdentityConflict", "True", "UsedByAnotherPipeline", "in Kafka cluster");
    assertThat(alias.deployment()).isNull();
    pipelines.pipeline("late").create("stage: {replicas: 0}", securedPort());
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(pipelines.admin().listTopics().names().get())
                    .contains("small-in", "small-out", "late-in", "late-out"));

    assertThat(eventsOf(healthy)).containsExactlyInAnyOrderElementsOf(events);
    assertThat(condition("healthy", "Healthy").status).isEqualTo("True");

    var records = IntStream.range(0, 200).mapToObj(i -> "record " + i).toList();
    healthy.send(0, records.stream().limit(100));
    cluster
        .kubelet()
        .signal(ScenarioPipeline.NAMESPACE, healthy.podNames().get(0), ChildProcess::kill);
    healthy.send(1, records.stream().skip(100));

    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(eventsOf(healthy))
                    .extracting(Event::getReason)
                    .contains("WorkerFenced"));
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () -> assertThat(healthy.outputs()).containsExactlyInAnyOrderElementsOf(records));
    assertThat(condition("healthy", "Ready").lastTransitionTime).isEqualTo(readySince);
    assertThat(operator.isAlive()).isTrue();
    assertThat(Files.readString(log)).doesNotContain("OutOfMemoryError", "an unexpected error");
  }

  private static String base64(byte[] content) {
    return Base64.getEncoder().encodeToString(content);
  }

  /** Another address of the Kafka that all other pipelines reach at its plain port. */
  private String securedPort() {
    return """
        kafka:
          bootstrapServers: '%s'
          tls: {trustedCertificates: [{name: kafka, key: ca.crt}]}
          authentication:
            {type: scram-sha-512, username: team, passwordSecret: {name: kafka, key: password}}
        """
        .formatted(cluster.broker().bootstrapServers());
  }

  private String tokenEndpoint() {
    return "http://127.0.0.1:" + silent.getLocalPort() + "/token";
  }

  private void createBrokenPipelines() {
    pipelines.pipeline("huge").create("kafka: {topics: {partitions: 10000}}");
    pipelines.pipeline("small").create("stage: {replicas: 0}");
    pipelines
        .pipeline("oauth")
        .createConfirmed(
            """
            kafka:
              authentication:
                type: oauthbearer
                tokenEndpointUrl: '%s'
                clientId: team
                clientSecret: {name: kafka, key: password}
            """
                .formatted(tokenEndpoint()));
    var servers = "kafka: {bootstrapServers: '%s'}";
    pipelines
        .pipeline("plaintext")
        .createConfirmed(servers.formatted(cluster.broker().bootstrapServers()));
    pipelines
        .pipeline("http")
        .createConfirmed(servers.formatted(cluster.client().getMasterUrl().getAuthority()));
    pipelines
        .pipeline("silent")
        .createConfirmed(servers.formatted("127.0.0.1:" + silent.getLocalPort()));
    pipelines
        .pipeline("class")
        .createConfirmed(
            "kafka: {consumerConfig: {sasl.oauthbearer.jwt.validator.class: %s}}"
                .formatted("org.apache.kafka.common.security.oauthbearer.BrokerJwtValidator"));
    pipelines
        .pipeline("secret")
        .create("kafka: {tls: {trustedCertificates: [{name: missing, key: ca.crt}]}}");
    for (var name : List.of("incomplete", "garbled", "oversized")) {
      pipelines.pipeline(name).create();
    }
  }

  private void awaitEachProblem() {
    var names = List.of("claimant", "edited", "plaintext", "http", "silent", "class", "secret");
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofSeconds(1))
        .failFast("the operator ended", () -> !operator.isAlive())
        .ignoreExceptions()
        .untilAsserted(
            () ->
                assertThat(names)
                    .allSatisfy(
                        name -> assertThat(condition(name, "Healthy").status).isEqualTo("False")));
    pipelines.pipeline("plaintext").awaitCondition("Misconfigured", "True", "ListenerExpectsTls");
    pipelines
        .pipeline("claimant")
        .awaitCondition("IdentityConflict", "True", "UsedByAnotherPipeline");
    pipelines.pipeline("huge").awaitCondition("Misconfigured", "True", "TopicRejected");
    pipelines
        .pipeline("oauth")
        .awaitCondition("KafkaUnreachable", "True", "WorkersDisconnected", "access token");
    pipelines.pipeline("edited").awaitConditionFalse("KafkaUnreachable");
    Map.of("incomplete", "not readable", "garbled", "not readable", "oversized", "larger than")
        .forEach(
            (name, cause) ->
                await()
                    .atMost(PATIENCE)
                    .untilAsserted(
                        () -> {
                          assertThat(condition(name, "Healthy").status).isNotEqualTo("True");
                          assertThat(condition(name, "Healthy").message).contains(cause);
                        }));
  }

  private PipelineCondition condition(String pipeline, String type) {
    return pipelines.pipeline(pipeline).pipeline().getStatus().conditions.stream()
        .filter(condition -> condition.type.equals(type))
        .findFirst()
        .orElseThrow();
  }

  private List<Event> eventsOf(ScenarioPipeline pipeline) {
    return cluster
        .client()
        .v1()
        .events()
        .inNamespace(ScenarioPipeline.NAMESPACE)
        .list()
        .getItems()
        .stream()
        .filter(event -> event.getInvolvedObject().getName().equals(pipeline.name()))
        .toList();
  }

  private static long memoryOfTheChart() throws IOException {
    var values =
        new YAMLMapper().readTree(Path.of("../../helm/hamstring-operator/values.yaml").toFile());
    return new Quantity(values.at("/resources/limits/memory").asText())
        .getNumericalAmount()
        .longValue();
  }
}
