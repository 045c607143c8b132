package io.hamstring.cli.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.UnaryOperator;

/** The files of a new project. They are read completely before the first one is written. */
final class ProjectFiles {

  private record Entry(Path path, byte[] content, boolean isExecutable) {}

  private final List<Entry> entries = new ArrayList<>();

  /**
   * Adds a template's text files, replacing the {@code @name@} and {@code @version@} placeholders.
   */
  void addTemplate(Path template, String name, String version) throws IOException {
    add(
        template,
        template,
        content ->
            new String(content, UTF_8)
                .replace("@name@", name)
                .replace("@version@", version)
                .getBytes(UTF_8));
  }

  /** Adds a folder under its own name, unchanged. */
  void addFolder(Path folder) throws IOException {
    add(folder, folder.getParent(), content -> content);
  }

  private void add(Path folder, Path base, UnaryOperator<byte[]> change) throws IOException {
    try (var files = Files.walk(folder)) {
      for (var file : files.filter(Files::isRegularFile).sorted().toList()) {
        var content = change.apply(Files.readAllBytes(file));
        entries.add(new Entry(base.relativize(file), content, Files.isExecutable(file)));
      }
    }
  }

  /**
   * Writes the files into the {@code project} directory, which must be an absolute path. Existing
   * files are never overwritten. On failure, the files and directories created so far are deleted.
   */
  void writeTo(Path project) throws IOException {
    var created = new ArrayDeque<Path>();
    try {
      for (var entry : entries) {
        var file = project.resolve(entry.path());
        createFolder(file.getParent(), created);
        created.push(Files.createFile(file));
        Files.write(file, entry.content());
        if (entry.isExecutable() && !file.toFile().setExecutable(true, false)) {
          throw new IOException(file + " cannot be made executable");
        }
      }
    } catch (IOException failure) {
      for (var path : created) {
        Files.deleteIfExists(path);
      }
      throw failure;
    }
  }

  private static void createFolder(Path folder, Deque<Path> created) throws IOException {
    if (!Files.isDirectory(folder)) {
      createFolder(folder.getParent(), created);
      created.push(Files.createDirectory(folder));
    }
  }
}
