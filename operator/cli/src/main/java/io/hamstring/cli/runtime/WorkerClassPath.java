package io.hamstring.cli.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipFile;

/** Orders a worker's class path as the image does: AWS's SDK is last, so a stage keeps its own. */
final class WorkerClassPath {

  private WorkerClassPath() {}

  static List<Path> of(List<Path> worker, List<Path> stage) throws IOException {
    var ordered = new ArrayList<Path>();
    var last = new ArrayList<>(stage);
    for (var entry : worker) {
      (isOfAws(entry) ? last : ordered).add(entry);
    }
    ordered.addAll(last);
    return ordered;
  }

  private static boolean isOfAws(Path entry) throws IOException {
    if (!Files.isRegularFile(entry)) {
      return false;
    }
    try (var jar = new ZipFile(entry.toFile())) {
      return jar.getEntry("software/amazon/") != null;
    }
  }
}
