package io.hamstring.cli.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipFile;

/**
 * Orders a worker's class path as the image does: the libraries for AWS IAM authentication come
 * last, so that a stage's own versions take precedence.
 */
final class WorkerClassPath {

  private static final List<String> LOGIN_PACKAGES =
      List.of("software/amazon/", "org/apache/hc/", "org/reactivestreams/");

  private WorkerClassPath() {}

  static List<Path> of(List<Path> worker, List<Path> stage) throws IOException {
    var ordered = new ArrayList<Path>();
    var last = new ArrayList<>(stage);
    for (var entry : worker) {
      (isOfTheLogin(entry) ? last : ordered).add(entry);
    }
    ordered.addAll(last);
    return ordered;
  }

  private static boolean isOfTheLogin(Path entry) throws IOException {
    if (!Files.isRegularFile(entry)) {
      return false;
    }
    try (var jar = new ZipFile(entry.toFile())) {
      return LOGIN_PACKAGES.stream().anyMatch(name -> jar.getEntry(name) != null);
    }
  }
}
