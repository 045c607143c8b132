package io.hamstring.e2e.image;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs containers with podman and runc as Kubernetes' Pod Security Standard "restricted" requires,
 * with a read-only root file system. Uses its own image store and this machine's network.
 */
final class Podman {

  /** Without root, podman can refuse a memory limit. */
  static final boolean LIMITS_MEMORY = "root".equals(System.getProperty("user.name"));

  /** The images have the Java of this build. */
  static final boolean HAS_MAX_RAM = Runtime.version().feature() <= 25;

  private static final String DEFAULT_WORKER_MEMORY = "384m";

  private static final List<String> RESTRICTED_OPTIONS =
      List.of(
          "--read-only",
          "--cap-drop=ALL",
          "--security-opt=no-new-privileges",
          "--tmpfs=/tmp",
          // Neither root nor a user that exists in the image.
          "--user=4242:0");

  private final Path folder;
  private final List<String> containers = new ArrayList<>();
  private final AtomicInteger count = new AtomicInteger();

  /** The exit code and the output of a command. */
  record Result(int exitCode, String output) {}

  Podman(Path folder) throws IOException {
    this.folder = folder;
    Files.writeString(
        folder.resolve("storage.conf"),
        "[storage]\ndriver = \"vfs\"\nrunroot = \"%1$s/run\"\ngraphroot = \"%1$s/graph\"\n"
            .formatted(folder));
    // These settings also work without systemd and without the right to raise limits.
    Files.writeString(
        folder.resolve("containers.conf"),
        """
        [engine]
        cgroup_manager = "cgroupfs"
        events_logger = "file"
        runtime = "runc"
        [containers]
        netns = "host"
        default_ulimits = ["nofile=1024:1024", "nproc=4096:4096"]
        """);
  }

  /** Skips the test if the image is not built or containers cannot run. */
  static void assumeImageAndPodman(Path image) {
    assumeTrue(
        Files.isReadable(image),
        image + " is not built; ./mvnw -Pimage -DskipTests package builds it");
    assumeTrue(LIMITS_MEMORY || HAS_MAX_RAM, "only root can limit the memory of this Java");
    for (var program : List.of("podman", "runc")) {
      assumeTrue(
          Arrays.stream(System.getenv("PATH").split(":"))
              .anyMatch(part -> Files.isExecutable(Path.of(part, program))),
          program + " is not on the PATH; Debian's package has the same name");
    }
  }

  /** A memory limit, or else options with which Java sizes itself as under that limit. */
  static List<String> memoryOptions(String limit) {
    return LIMITS_MEMORY
        ? List.of("--memory=" + limit, "--memory-swap=" + limit)
        : List.of("--env=_JAVA_OPTIONS=-XX:MaxRAM=" + limit);
  }

  /** Loads an image and returns its name. */
  String load(Path image) throws IOException, InterruptedException {
    var loaded = podman("load", "-q", "-i", image.toAbsolutePath().toString());
    if (loaded.exitCode() != 0) {
      throw new AssertionError("podman load: " + loaded.output());
    }
    return loaded.output().strip().replaceAll("(?s).*: ", "");
  }

  /** Runs a container until it ends. */
  Result run(List<String> options, String image, String... arguments)
      throws IOException, InterruptedException {
    return podman(command(List.of("run"), options, image, arguments));
  }

  /** Starts a container and returns its name. */
  String start(List<String> options, String image, String... arguments)
      throws IOException, InterruptedException {
    var command = command(List.of("run", "-d"), options, image, arguments);
    var started = podman(command);
    if (started.exitCode() != 0) {
      throw new AssertionError("podman run: " + started.output());
    }
    return containers.get(containers.size() - 1);
  }

  private String[] command(
      List<String> verb, List<String> options, String image, String... arguments) {
    var name = "hamstring-" + ProcessHandle.current().pid() + "-" + count.incrementAndGet();
    containers.add(name);
    var command = new ArrayList<>(verb);
    command.add("--name=" + name);
    command.addAll(RESTRICTED_OPTIONS);
    command.addAll(memoryOptions(DEFAULT_WORKER_MEMORY));
    command.addAll(options);
    command.add(image);
    command.addAll(List.of(arguments));
    return command.toArray(String[]::new);
  }

  Result podman(String... arguments) throws IOException, InterruptedException {
    var command = new ArrayList<>(List.of("podman"));
    command.addAll(List.of(arguments));
    // A container that runs out of memory writes a file to the folder where it was started.
    var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().put("CONTAINERS_STORAGE_CONF", folder.resolve("storage.conf").toString());
    builder.environment().put("CONTAINERS_CONF", folder.resolve("containers.conf").toString());
    var process = builder.start();
    process.getOutputStream().close();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), output);
  }

  /** Removes all containers and images. */
  void close() throws IOException, InterruptedException {
    for (var container : containers) {
      podman("rm", "-f", "-t", "0", container);
    }
    podman("rmi", "-a", "-f");
  }
}
