package io.hamstring.e2e.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.hamstring.cli.runtime.LocalCluster;
import io.hamstring.support.runtime.HttpServers;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The settings of the JDK's HTTP server, if an agent has created a server before {@code main}. */
@Tag("slow")
class AgentHttpServerTest {

  private static final String WORKER_SETTINGS = "true 10 30 3600000";

  @TempDir private Path directory;

  @Test
  void theyApplyInTheWorkerImage() throws Exception {
    assertThat(settingsWith(argumentsOfImage("io.hamstring.worker.WorkerMain")))
        .isEqualTo(WORKER_SETTINGS);
  }

  @Test
  void theyApplyInTheOperatorImage() throws Exception {
    assertThat(settingsWith(argumentsOfImage("io.hamstring.operator.OperatorMain")))
        .startsWith("true ");
  }

  @Test
  void theyApplyInALocalRun() throws Exception {
    assertThat(settingsWith(LocalCluster.workerCommand(List.of()))).isEqualTo(WORKER_SETTINGS);
  }

  private List<String> argumentsOfImage(String main) throws Exception {
    Files.createFile(Files.createDirectories(directory.resolve("image/app/libs")).resolve("a.jar"));
    Files.createFile(directory.resolve("program.jar"));
    var staging =
        new ProcessBuilder(
            "bash",
            "../../worker-image/image/stage.sh",
            directory.toString(),
            main,
            "eclipse-temurin:25-jre",
            "false",
            "none",
            "none");
    staging.environment().put("BASE_HAS_JAVA", "true");
    staging.environment().put("JAVA_HOME", System.getProperty("java.home"));
    outputOf(staging);
    return Files.readAllLines(directory.resolve("image/app/java.args"));
  }

  private static String settingsWith(List<String> arguments) throws Exception {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    arguments.stream().filter(argument -> argument.startsWith("-D")).forEach(command::add);
    command.add("--add-opens=jdk.httpserver/sun.net.httpserver=ALL-UNNAMED");
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Probe.class.getName()));
    return outputOf(new ProcessBuilder(command));
  }

  private static String outputOf(ProcessBuilder builder) throws Exception {
    var process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output.strip();
  }

  /** Creates a server as an agent does, then the worker's, and prints the effective settings. */
  static final class Probe {

    private Probe() {}

    public static void main(String[] arguments) throws Exception {
      var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
      HttpServer.create(address, 0);
      HttpServers.bind(address, 0);
      for (var name :
          List.of("noDelay", "getMaxReqTime", "getMaxRspTime", "getIdleIntervalMillis")) {
        var getter = Class.forName("sun.net.httpserver.ServerConfig").getDeclaredMethod(name);
        getter.setAccessible(true);
        System.out.print(getter.invoke(null) + " ");
      }
      System.out.flush();
      System.exit(0);
    }
  }
}
