package io.hamstring.e2e.image;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hamstring.cli.runtime.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The ways in which a worker gets its class path. */
public enum WorkerLaunch {
  /** The Java, the jars and the arguments of the built image, without a container. */
  IMAGE,
  LOCAL_RUN;

  private static final Path FILES =
      Path.of("../../worker-image/worker/target/image").toAbsolutePath();

  /** The command of a worker with these jars of a stage. */
  public ProcessBuilder with(List<Path> stage) throws IOException {
    if (this == LOCAL_RUN) {
      return new ProcessBuilder(new ArrayList<>(LocalCluster.workerCommand(stage)));
    }
    assumeTrue(Files.exists(FILES), "./mvnw -Pimage -DskipTests package builds the image");
    var jars = stage.stream().map(Path::toString).collect(joining(":"));
    var command = new ArrayList<>(List.of(FILES.resolve("root/opt/java/bin/java").toString()));
    for (var argument : Files.readAllLines(FILES.resolve("app/java.args"))) {
      command.add(argument.replace("/opt/hamstring/jars/*", jars));
    }
    return new ProcessBuilder(command).directory(FILES.resolve("app").toFile());
  }
}
