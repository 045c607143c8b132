package io.hamstring.bench.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The files of a checkout's worker image: its Java, flags, libraries and class archive.
 *
 * @param options override the image's flags
 */
public record WorkerImage(Path checkout, List<String> options) {

  private static final String USER_JARS = "/opt/hamstring/jars/*";

  /**
   * The heap sizes and the garbage collector that the JVM chooses in a pod with the default memory
   * limit.
   */
  private static final List<String> DEFAULT_POD =
      List.of("-Xmx254m", "-XX:InitialHeapSize=154m", "-XX:+UseSerialGC");

  public WorkerImage {
    checkout = checkout.toAbsolutePath().normalize();
    if (!Files.exists(files(checkout).resolve("app/classes.jsa"))) {
      throw new IllegalStateException(
          "%s has no worker image with a class archive; run there: %s"
              .formatted(
                  checkout, "./mvnw -Pimage -DskipTests -pl worker-image/worker -am package"));
    }
  }

  private static Path files(Path checkout) {
    return checkout.resolve("worker-image/worker/target/image");
  }

  /** The image's entry point in a default pod, with this module in place of a user's JARs. */
  ProcessBuilder command() throws IOException {
    var app = files(checkout).resolve("app");
    var command = new ArrayList<String>();
    command.add(files(checkout).resolve("root/opt/java/bin/java").toString());
    command.addAll(DEFAULT_POD);
    command.addAll(options);
    for (var argument : Files.readAllLines(app.resolve("java.args"))) {
      command.add(argument.replace(USER_JARS, ThisBuild.classes().toString()));
    }
    return new ProcessBuilder(command).directory(app.toFile());
  }
}
