package io.hamstring.cli.runtime;

import io.hamstring.contract.BuildInfo;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Where the files of the local run are: in an unpacked package, or in a built checkout. */
public sealed interface Installation {

  /**
   * The installation of this program. {@code bin/hamstring} passes the package directory in {@code
   * hamstring.home}.
   */
  static Installation current() {
    var home = System.getProperty("hamstring.home");
    return home == null
        ? new Checkout(RunFolder.moduleOf(Installation.class))
        : new Unpacked(Path.of(home), System.getenv());
  }

  /** The folder with the sample pipelines. */
  Path samples();

  /** The file with the help text of {@code hamstring run}. */
  Path runHelp();

  /** The folder with the files of a new project. */
  Path template(String name) throws IOException;

  /** The folder with Hamstring's Java libraries, in the layout of Maven. */
  Path mavenRepository() throws IOException;

  /** The worker's classes and libraries, without those that only the operator needs. */
  List<Path> workerClassPath() throws IOException;

  /** Creates and returns a folder of this name for logs and temporary data. */
  Path writableFolder(String name) throws IOException;

  private static List<Path> readClassPath(Path list, Path base, String remedy) throws IOException {
    var entries = new ArrayList<Path>();
    for (var entry : Files.readString(existing(list, remedy)).strip().split(File.pathSeparator)) {
      entries.add(existing(base.resolve(entry), remedy));
    }
    return entries;
  }

  private static Path existing(Path file, String remedy) throws IOException {
    if (!Files.exists(file)) {
      throw new IOException(file + " is missing; " + remedy);
    }
    return file;
  }

  /**
   * A checkout of the project.
   *
   * @param module the folder of this Maven module
   */
  record Checkout(Path module) implements Installation {

    @Override
    public Path samples() {
      return module.getParent().resolveSibling("samples");
    }

    @Override
    public Path runHelp() {
      return module.resolve("help/run-local.sh.txt");
    }

    @Override
    public Path template(String name) {
      return module.resolve("src/package/templates").resolve(name);
    }

    @Override
    public Path mavenRepository() throws IOException {
      return existing(module.resolve("target/repository"), "build with ./mvnw package");
    }

    @Override
    public List<Path> workerClassPath() throws IOException {
      var target = samples().resolveSibling("worker-image/worker/target");
      var entries = new ArrayList<>(List.of(target.resolve("classes")));
      entries.addAll(
          readClassPath(
              target.resolve("worker-classpath.txt"), target, "build with ./mvnw test-compile"));
      return entries;
    }

    @Override
    public Path writableFolder(String name) throws IOException {
      return Files.createDirectories(module.resolve("target").resolve(name));
    }
  }

  /**
   * An unpacked CLI package. Nothing is written to its directory, which may belong to another user.
   *
   * @param variables the user's environment variables
   */
  record Unpacked(Path home, Map<String, String> variables) implements Installation {

    private static final String CACHE_VARIABLE = "XDG_CACHE_HOME";
    private static final String REMEDY = "unpack the package again";

    @Override
    public Path samples() {
      return home.resolve("samples");
    }

    @Override
    public Path runHelp() {
      return home.resolve("lib/run-help.txt");
    }

    @Override
    public Path template(String name) throws IOException {
      return existing(home.resolve("templates").resolve(name), REMEDY);
    }

    @Override
    public Path mavenRepository() throws IOException {
      return existing(home.resolve("repository"), REMEDY);
    }

    @Override
    public List<Path> workerClassPath() throws IOException {
      var entries = new ArrayList<Path>();
      entries.add(
          existing(
              home.resolve("lib/hamstring-worker-" + BuildInfo.CURRENT.version() + ".jar"),
              REMEDY));
      entries.addAll(readClassPath(home.resolve("lib/worker-jars.txt"), home, REMEDY));
      return entries;
    }

    @Override
    public Path writableFolder(String name) throws IOException {
      var cache = variables.getOrDefault(CACHE_VARIABLE, "");
      var user = variables.getOrDefault("HOME", System.getProperty("user.home"));
      var parent = cache.isEmpty() ? Path.of(user, ".cache") : Path.of(cache);
      var folder = parent.toAbsolutePath().resolve("hamstring").resolve(name);
      var remedy = "cannot write to %s; set %s to a writable directory";
      try {
        Files.createDirectories(folder);
      } catch (IOException e) {
        throw new IOException(remedy.formatted(folder, CACHE_VARIABLE), e);
      }
      if (!Files.isWritable(folder)) {
        throw new IOException(remedy.formatted(folder, CACHE_VARIABLE));
      }
      return folder;
    }
  }
}
