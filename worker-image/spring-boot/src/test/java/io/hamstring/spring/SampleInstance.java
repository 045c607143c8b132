package io.hamstring.spring;

import io.hamstring.broker.ChildProcess;
import io.hamstring.broker.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A process of the sample service. */
record SampleInstance(ChildProcess process, int port, Path logFile) implements AutoCloseable {

  private static final HttpClient HTTP = HttpClient.newHttpClient();

  static SampleInstance start(Path jar, Path folder, List<String> arguments) throws IOException {
    int port = ServerProcess.freePorts(1)[0];
    var log = Files.createDirectories(folder).resolve("service.log");
    var command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + folder,
                "-jar",
                jar.toString(),
                "--server.port=" + port));
    command.addAll(arguments);
    var process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    return new SampleInstance(ChildProcess.start(process), port, log);
  }

  HttpResponse<String> actuator(String path) throws IOException, InterruptedException {
    var uri = URI.create("http://127.0.0.1:" + port + "/actuator/" + path);
    var request = HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(60)).build();
    return HTTP.send(request, HttpResponse.BodyHandlers.ofString());
  }

  String health(String group) throws IOException, InterruptedException {
    return actuator("health/hamstring/" + group).body();
  }

  /** The sum of a group's series with this name. */
  double meter(String name, String group) throws IOException, InterruptedException {
    return actuator("prometheus")
        .body()
        .lines()
        .filter(line -> line.startsWith("hamstring_worker_" + name + "{"))
        .filter(line -> line.contains("stage=\"" + group + "\""))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  String log() throws IOException {
    return Files.readString(logFile);
  }

  @Override
  public void close() {
    process.kill();
    process.waitFor(Duration.ofSeconds(10));
  }
}
