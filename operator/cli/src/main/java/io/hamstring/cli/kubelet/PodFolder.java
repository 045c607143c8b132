package io.hamstring.cli.kubelet;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.hamstring.cli.kubelet.PodEnvironment.MissingConfigException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The local folder that replaces the file systems of a pod's containers. */
final class PodFolder {

  // Kubernetes reports at most this many bytes.
  private static final int MAX_MESSAGE = 4096;
  private static final int MAX_LOG_MESSAGE = 2048;

  private final Path root;
  private final Path logs;
  private final Pod pod;

  PodFolder(Path folder, Pod pod) {
    var metadata = pod.getMetadata();
    this.root = folder.resolve("pods").resolve(metadata.getUid());
    this.logs = folder.resolve("logs").resolve(metadata.getNamespace()).resolve(metadata.getName());
    this.pod = pod;
  }

  /** Returns the log file of a container's process. The first process has the number 0. */
  Path log(String container, int run) {
    return logs.resolve(logName(container, run));
  }

  static String logName(String container, int run) {
    return container + "-" + run + ".log";
  }

  /** Writes the volumes of the container, and an empty termination log. */
  void prepare(Container container, PodEnvironment environment) throws IOException {
    Files.createDirectories(logs);
    Files.createDirectories(workingFolder(container));
    for (var mount : container.getVolumeMounts()) {
      var volume =
          pod.getSpec().getVolumes().stream()
              .filter(one -> one.getName().equals(mount.getName()))
              .findFirst()
              .orElseThrow(
                  () ->
                      new MissingConfigException("volume " + mount.getName() + " is not defined"));
      writeVolume(volume, environment);
    }
    var message = terminationLog(container);
    Files.createDirectories(message.getParent());
    Files.writeString(message, "");
  }

  /** Brings the files of mounted ConfigMaps up to date. A reader never sees half of a file. */
  void refreshConfigMaps(PodEnvironment environment) throws IOException {
    for (var volume : pod.getSpec().getVolumes()) {
      var folder = volume(volume.getName());
      if (volume.getConfigMap() == null || !Files.isDirectory(folder)) {
        continue;
      }
      var entries = environment.entries(volume);
      for (var entry : entries.entrySet()) {
        var next = Files.write(root.resolve("next"), entry.getValue());
        Files.move(next, folder.resolve(entry.getKey()), StandardCopyOption.ATOMIC_MOVE);
      }
      try (var files = Files.list(folder)) {
        for (var file : files.filter(Files::isRegularFile).toList()) {
          if (!entries.containsKey(file.getFileName().toString())) {
            Files.delete(file);
          }
        }
      }
    }
  }

  Path workingFolder(Container container) {
    return root.resolve("containers").resolve(container.getName());
  }

  private Path terminationLog(Container container) {
    return root.resolve("messages").resolve(container.getName());
  }

  private Path volume(String name) {
    return root.resolve("volumes").resolve(name);
  }

  private void writeVolume(Volume volume, PodEnvironment environment) throws IOException {
    var folder = Files.createDirectories(volume(volume.getName()));
    if (volume.getEmptyDir() != null) {
      return;
    }
    var sources =
        volume.getProjected() == null ? List.of(volume) : volume.getProjected().getSources();
    for (var source : sources) {
      for (var entry : environment.entries(source).entrySet()) {
        var file = folder.resolve(entry.getKey());
        Files.createDirectories(file.getParent());
        Files.write(file, entry.getValue());
      }
    }
  }

  /** Replaces all paths below the mounts of {@code container} in {@code text} by local paths. */
  String toLocalPaths(String text, Container container) {
    var mappings = localPaths(container);
    if (mappings.isEmpty()) {
      return text;
    }
    // Replace all paths in one pass, because the local folder of one mount may be below the path of
    // another.
    var paths = mappings.keySet().stream().map(Pattern::quote).collect(Collectors.joining("|"));
    // A path starts at the beginning of the text or after a separator.
    return Pattern.compile("(?<=^|[=:,])(" + paths + ")(?=/|$|[:,])")
        .matcher(text)
        .replaceAll(match -> Matcher.quoteReplacement(mappings.get(match.group(1)).toString()));
  }

  private Map<String, Path> localPaths(Container container) {
    var mappings = new LinkedHashMap<String, Path>();
    container.getVolumeMounts().stream()
        .sorted(
            Comparator.comparing((VolumeMount mount) -> mount.getMountPath().length()).reversed())
        .forEach(
            mount -> {
              var folder = volume(mount.getName());
              var inside = Optional.ofNullable(mount.getSubPath()).orElse("");
              mappings.put(withoutSlash(mount.getMountPath()), folder.resolve(inside));
            });
    var message = Optional.ofNullable(container.getTerminationMessagePath());
    mappings.put(message.orElse("/dev/termination-log"), terminationLog(container));
    return mappings;
  }

  private static String withoutSlash(String path) {
    return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }

  /**
   * Returns why the container's process ended: its termination log, or the end of {@code log} if
   * the process failed and the pod asks for it.
   */
  String terminationMessage(Container container, int exitCode, Path log) {
    var message = endOf(terminationLog(container), MAX_MESSAGE);
    return message.isEmpty()
            && exitCode != 0
            && "FallbackToLogsOnError".equals(container.getTerminationMessagePolicy())
        ? endOf(log, MAX_LOG_MESSAGE)
        : message;
  }

  private static String endOf(Path file, int maxBytes) {
    try {
      var bytes = Files.readAllBytes(file);
      int length = Math.min(maxBytes, bytes.length);
      return new String(bytes, bytes.length - length, length, StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      return "";
    }
  }

  /** Deletes everything except the logs. */
  void delete() {
    if (!Files.exists(root)) {
      return;
    }
    try (var files = Files.walk(root)) {
      for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete the directory of a deleted pod: " + root, e);
    }
  }
}
