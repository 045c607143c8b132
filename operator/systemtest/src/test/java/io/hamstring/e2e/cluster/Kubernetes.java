package io.hamstring.e2e.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A running {@code .ci/cluster}. It has its own network and processes, so commands enter its
 * namespaces, and reads go through a socket file of {@code kubectl proxy}.
 */
final class Kubernetes implements AutoCloseable {

  static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

  /** The address of the node, in the cluster's network. */
  static final String NODE = "10.200.0.1";

  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  /** The user of a GitHub job may become root, as in {@code .ci/cluster}. */
  private static final List<String> AS_ROOT =
      System.getenv("GITHUB_ACTIONS") == null ? List.of() : List.of("sudo", "--preserve-env");

  private static final String PROXY =
      "ln -s \"$KUBECONFIG\" \"$0/kubeconfig\" && exec kubectl proxy --unix-socket \"$0/api\"";

  /** Not below {@code target}, because the path of a socket is limited to 107 bytes. */
  private final Path folder = Files.createTempDirectory("cluster");

  private final Path socket = folder.resolve("api");
  private final Process cluster;
  private final Path log;
  private long proxyId;

  Kubernetes(Path log) throws IOException {
    this.log = log;
    cluster =
        new ProcessBuilder(ROOT + "/.ci/cluster", "sh", "-c", PROXY, folder.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
  }

  /** Waits until pods can run. Skips the test on a machine that allows no cluster. */
  void awaitReady() throws IOException {
    Waits.until(420, "the cluster runs", () -> Files.exists(socket) || !cluster.isAlive());
    var output = Files.readString(log);
    assumeFalse(output.startsWith("skip:"), output);
    assertThat(socket).as(output).exists();
    proxyId =
        cluster
            .descendants()
            .filter(process -> process.info().commandLine().orElse("").endsWith(socket.toString()))
            .findAny()
            .orElseThrow()
            .pid();
    run("chmod", "666", socket.toString());
  }

  /** Prepares a command that runs on the node, in the root of the project. */
  ProcessBuilder command(String... words) {
    var command = new ArrayList<>(AS_ROOT);
    command.addAll(List.of("nsenter", "--target", Long.toString(proxyId), "-m", "-n", "-p"));
    command.addAll(List.of("env", "-C", ROOT.toString()));
    command.add("KUBECONFIG=" + folder.resolve("kubeconfig"));
    command.add("PATH=" + ROOT.resolve("target/tools/bin") + ":" + System.getenv("PATH"));
    command.addAll(List.of(words));
    return new ProcessBuilder(command).redirectErrorStream(true);
  }

  /** Runs a command that must succeed, and returns its output. */
  String run(String... words) {
    return runWith("", words);
  }

  String runWith(String input, String... words) {
    try {
      var process = command(words).start();
      try (var in = process.getOutputStream()) {
        in.write(input.getBytes(UTF_8));
      }
      var output = new String(process.getInputStream().readAllBytes(), UTF_8);
      assertThat(process.onExit().join().exitValue()).as("%s: %s", List.of(words), output).isZero();
      return output.strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs kubectl with arguments that spaces separate. */
  String kubectl(String arguments) {
    return run(("kubectl " + arguments).split(" "));
  }

  void apply(String yaml) {
    runWith("---\n" + yaml, "kubectl", "apply", "-f", "-");
  }

  void awaitRollout(String deployment, int seconds) {
    kubectl(
        "rollout status deployment/" + deployment + " --timeout=" + seconds * Waits.PATIENCE + "s");
  }

  /** The answer of the API server for this path, unless it is an error. */
  Optional<String> find(String path) {
    try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      channel.write(UTF_8.encode("GET " + path + " HTTP/1.0\r\nHost: localhost\r\n\r\n"));
      var answer = new String(Channels.newInputStream(channel).readAllBytes(), UTF_8);
      return answer.startsWith("HTTP/1.0 200")
          ? Optional.of(answer.substring(answer.indexOf("\r\n\r\n") + 4))
          : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  <T> T get(String path, Class<T> type) {
    return JSON.unmarshal(find(path).orElseThrow(() -> new AssertionError("no " + path)), type);
  }

  /** The pods with these labels, sorted by name. */
  List<TestPod> pods(String namespace, String labels) {
    var path = "/api/v1/namespaces/%s/pods?labelSelector=%s";
    return get(path.formatted(namespace, URLEncoder.encode(labels, UTF_8)), PodList.class)
        .getItems()
        .stream()
        .map(pod -> new TestPod(this, pod))
        .toList();
  }

  TestPod pod(String name) {
    return new TestPod(this, get("/api/v1/namespaces/default/pods/" + name, Pod.class));
  }

  @Override
  public void close() throws IOException {
    cluster.destroy();
    cluster.onExit().join();
    Files.deleteIfExists(socket);
    Files.deleteIfExists(folder.resolve("kubeconfig"));
    Files.delete(folder);
  }
}
