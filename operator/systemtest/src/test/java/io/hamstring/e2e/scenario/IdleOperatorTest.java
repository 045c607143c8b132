package io.hamstring.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.TcpRelay;
import io.hamstring.cli.apiserver.LocalApiServer;
import io.hamstring.e2e.scale.InstantDeployments;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the operator on a cluster in which nothing changes. An API server sends nothing on a quiet
 * watch for a minute, then a bookmark. The client renews each watch after 5 to 10 minutes; {@code
 * -Dhamstring.idle.seconds=900} covers that too.
 */
@Tag("nightly")
@Tag("idle")
class IdleOperatorTest {

  private static final String CRD_RESOURCE =
      "/io/hamstring/api/hamstringpipelines.hamstring.io-v1.yml";

  private static final Path LOG_FILE = Path.of("target", "idle-operator.log");

  private static final Duration IDLE_TIME =
      Duration.ofSeconds(Integer.getInteger("hamstring.idle.seconds", 60));

  /** Below a minute, so that the operator must become ready without a bookmark. */
  private static final Duration READY_TIMEOUT =
      Duration.ofSeconds(Integer.getInteger("hamstring.idle.ready", 45));

  private static final Duration QUIET_TIME = Duration.ofSeconds(15);

  @TempDir private Path folder;

  private final List<String> writes = new CopyOnWriteArrayList<>();
  private BrokerProcess broker;
  private LocalApiServer api;
  private KubernetesClient userClient;
  private InstantDeployments deployments;
  private TcpRelay proxy;
  private Process operator;

  @BeforeEach
  void start() throws Exception {
    broker = BrokerProcess.start(BrokerOptions.forTests(folder.resolve("broker")));
    api = LocalApiServer.start();
    try (var definition = IdleOperatorTest.class.getResourceAsStream(CRD_RESOURCE)) {
      api.createCrd(definition);
    }
    userClient = api.client();
    deployments = new InstantDeployments(userClient);
    userClient.apps().deployments().inNamespace("default").inform(deployments);
    userClient.resource(pipeline()).create();
    proxy =
        new TcpRelay(work -> new Thread(work).start())
            .forwardTo(URI.create(api.url()).getAuthority());
    proxy.onClientData(
        data ->
            data.lines()
                .limit(1)
                .filter(line -> line.matches("(POST|PUT|PATCH|DELETE) .* HTTP/1.1"))
                .forEach(writes::add));
  }

  @AfterEach
  void stop() throws Exception {
    if (operator != null) {
      operator.destroyForcibly();
    }
    proxy.close();
    deployments.close();
    userClient.close();
    api.close();
    broker.close();
  }

  private HamstringPipeline pipeline() {
    return userClient
        .getKubernetesSerialization()
        .unmarshal(
            """
            apiVersion: hamstring.io/v1alpha1
            kind: HamstringPipeline
            metadata: {name: dns, namespace: default}
            spec:
              kafka:
                bootstrapServers: %s
                topics: {partitions: 1, replicationFactor: 1}
              stages: [{name: alerter, type: alerter, inputs: {topics: [in]}, replicas: 1}]
            """
                .formatted(broker.bootstrapServers()),
            HamstringPipeline.class);
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private Path kubeconfig() throws IOException {
    var file = api.writeKubeconfig(folder.resolve("kubeconfig"));
    var port = URI.create(api.url()).getPort();
    return Files.writeString(
        file, Files.readString(file).replace(":" + port + "/", ":" + proxy.port() + "/"));
  }

  private static String get(int port, String path) {
    try {
      var uri = URI.create("http://127.0.0.1:" + port + path);
      return HttpClient.newHttpClient()
          .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
          .body();
    } catch (IOException notYet) {
      return "";
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static boolean isReady(int port) {
    return get(port, "/readyz").equals("ok\n");
  }

  private boolean isPipelineReady() {
    var status =
        userClient
            .resources(HamstringPipeline.class)
            .inNamespace("default")
            .withName("dns")
            .get()
            .getStatus();
    return status != null
        && status.conditions.stream()
            .anyMatch(c -> c.type.equals("Ready") && c.status.equals("True"));
  }

  private List<String> writesBesidesTheLease() {
    return writes.stream().filter(line -> !line.contains("/leases")).toList();
  }

  @Test
  void leaderThatIsCutOffExitsWithoutWaitingForAnAnswer() throws Exception {
    operator = OperatorProcess.start(kubeconfig(), "one", freePort(), LOG_FILE);
    await().atMost(Duration.ofMinutes(4)).until(this::isPipelineReady);

    proxy.dropDataOfAllConnections();

    // The client repeats an unanswered request for about two minutes.
    await().atMost(Duration.ofSeconds(45)).until(() -> !operator.isAlive());
    assertThat(operator.exitValue()).isEqualTo(1);
    assertThat(Files.readString(LOG_FILE)).contains("lost the leader lease");
  }

  @Test
  void staysReadyAndOnlyRenewsItsLease() throws Exception {
    var port = freePort();
    operator = OperatorProcess.start(kubeconfig(), "one", port, LOG_FILE);
    var started = System.nanoTime();

    await().atMost(READY_TIMEOUT).until(() -> isReady(port));
    var ready = Duration.ofNanos(System.nanoTime() - started);
    await().atMost(Duration.ofMinutes(4)).until(this::isPipelineReady);
    var before = new AtomicReference<>(List.<String>of());
    await()
        .atMost(Duration.ofMinutes(4))
        .during(QUIET_TIME)
        .until(() -> writesBesidesTheLease().equals(before.getAndSet(writesBesidesTheLease())));
    var leases = writes.size();
    var settled = System.nanoTime();
    await()
        .atMost(IDLE_TIME.plusMinutes(1))
        .pollInterval(Duration.ofSeconds(1))
        .failFast("the operator has ended or is not ready, see " + LOG_FILE, () -> !isReady(port))
        .until(() -> System.nanoTime() - settled > IDLE_TIME.toNanos());

    System.out.printf("ready after %.1f s%n", ready.toMillis() / 1000.0);
    assertThat(writesBesidesTheLease()).isEqualTo(before.get());
    assertThat(writes).as("the Lease is renewed").hasSizeGreaterThan(leases);
    assertThat(get(port, "/metrics"))
        .contains("hamstring_operator_unwatched_namespace{namespace=\"*\"} 0.0");
    assertThat(Files.readAllLines(LOG_FILE))
        .noneMatch(line -> line.contains("\"level\":\"ERROR\""));
  }
}
