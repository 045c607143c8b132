package io.hamstring.e2e.managed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.NetworkInterface;
import java.time.Duration;
import org.awaitility.core.ConditionFactory;

/** The Kubernetes of {@code .ci/cluster}, seen from a command that runs in its network. */
final class IsolatedCluster {

  static final String NODE = "10.200.0.1";

  private IsolatedCluster() {}

  /** Its default route ends at a bridge without ports. */
  static void requireNoRouteOut() throws IOException {
    assertThat(NetworkInterface.networkInterfaces().map(NetworkInterface::getName))
        .contains("host0")
        .allMatch(name -> name.matches("lo|host0|pods0|veth.*"));
    assertThat(run("ip link show master host0")).isEmpty();
  }

  /** The output of a command whose arguments have no spaces. */
  static String run(String command) throws IOException {
    return run(command, "");
  }

  static String run(String command, String input) throws IOException {
    var process = new ProcessBuilder(command.split(" ")).redirectErrorStream(true).start();
    try (var in = process.getOutputStream()) {
      in.write(input.getBytes(UTF_8));
    }
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.onExit().join().exitValue()).as("%s: %s", command, output).isZero();
    return output.strip();
  }

  static void apply(String yaml) throws IOException {
    run("kubectl apply -f -", "---\n" + yaml);
  }

  static ConditionFactory patiently() {
    return await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofSeconds(1));
  }
}
