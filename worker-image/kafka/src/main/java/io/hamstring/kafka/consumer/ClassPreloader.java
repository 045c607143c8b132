package io.hamstring.kafka.consumer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the classes that a worker needs to join its group and commit, before it joins. The list was
 * taken from a log of loaded classes. Classes that do not exist in the current version are skipped.
 */
final class ClassPreloader {

  private static final Logger LOG = LoggerFactory.getLogger(ClassPreloader.class);

  private ClassPreloader() {}

  static List<String> classNames() {
    try (var list = ClassPreloader.class.getResourceAsStream("preloaded-classes.txt")) {
      return new String(list.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException("cannot read the list of classes to preload", unreadable);
    }
  }

  static void loadAll() {
    for (var name : classNames()) {
      try {
        Class.forName(name, true, ClassPreloader.class.getClassLoader());
      } catch (ClassNotFoundException | LinkageError other) {
        LOG.debug("class not preloaded: {}", name, other);
      }
    }
  }
}
