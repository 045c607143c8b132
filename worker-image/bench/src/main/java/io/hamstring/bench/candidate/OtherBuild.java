package io.hamstring.bench.candidate;

import io.hamstring.bench.support.WorkerJvm;
import io.hamstring.broker.WorkerLauncher;
import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Another checkout, such as the last release. Its library runs with this build's Kafka clients. */
public final class OtherBuild {

  /** The name of the baseline's candidates. */
  public static final String NAME = "baseline";

  private static final List<String> MODULES = List.of("contract", "stage-api", "recovery", "kafka");

  private final Path checkout;
  private final ClassLoader loader;

  /**
   * Loads the classes of a checkout.
   *
   * @throws IllegalStateException if the checkout is not compiled
   */
  public OtherBuild(Path checkout) throws MalformedURLException {
    this.checkout = checkout.toAbsolutePath();
    var folders = new ArrayList<URL>();
    for (var module : MODULES) {
      var classes = classes(module);
      if (!Files.isDirectory(classes)) {
        throw new IllegalStateException(
            "--baseline: there is no %s; run ./mvnw -pl worker-image/kafka -am compile in %s"
                .formatted(classes, checkout));
      }
      folders.add(classes.toUri().toURL());
    }
    folders.add(LibraryCandidate.class.getProtectionDomain().getCodeSource().getLocation());
    loader = new URLClassLoader(folders.toArray(URL[]::new), new WithoutLibrary());
  }

  /**
   * Like {@link LibraryCandidate#counting()}. It runs in this JVM, with the same flags as this
   * build.
   */
  public Candidate counting() {
    try {
      var candidates = loader.loadClass(LibraryCandidate.class.getName());
      return new Renamed((Candidate) candidates.getMethod("counting").invoke(null));
    } catch (ReflectiveOperationException | LinkageError failed) {
      throw new IllegalStateException("--baseline: this build has another API", failed);
    }
  }

  /**
   * The JVM of a default pod for running the benchmark's classes with this checkout's library and
   * JIT compiler flags.
   */
  public WorkerJvm libraryJvm() throws IOException {
    var classPath = new ArrayList<String>();
    MODULES.forEach(module -> classPath.add(classes(module).toString()));
    classPath.add(WorkerJvm.DEFAULT_POD.classPath());
    return defaultPod(String.join(File.pathSeparator, classPath));
  }

  /** Like {@link PythonSidecar}, with the worker and the {@code sidecar.py} of this checkout. */
  public Candidate sidecar(PythonSidecar.Stage stage) throws IOException {
    return new PythonSidecar(NAME, stage, checkout, defaultPod(workerClassPath()));
  }

  private WorkerJvm defaultPod(String classPath) throws IOException {
    var options = new ArrayList<>(WorkerLauncher.DEFAULT_POD_OPTIONS);
    options.removeAll(WorkerLauncher.COMPILER_OPTIONS);
    options.addAll(WorkerLauncher.compilerOptionsOf(checkout));
    return new WorkerJvm(options, classPath);
  }

  private Path classes(String module) {
    return checkout.resolve("worker-image").resolve(module).resolve("target/classes");
  }

  /** The class path of this checkout's worker. */
  public String workerClassPath() throws IOException {
    var built = checkout.resolve("worker-image/worker/target");
    var libraries = built.resolve("worker-classpath.txt");
    if (!Files.exists(libraries)) {
      throw new IllegalStateException(
          "--baseline: there is no %s; run ./mvnw -pl worker-image/worker -am process-test-classes in %s"
              .formatted(libraries, checkout));
    }
    return built.resolve("classes") + File.pathSeparator + Files.readString(libraries).strip();
  }

  private record Renamed(Candidate candidate) implements Candidate {

    @Override
    public String name() {
      return NAME;
    }

    @Override
    public RunningTask start(CopyTask task) throws IOException {
      return candidate.start(task);
    }
  }

  /**
   * Hides this build's library and {@link LibraryCandidate}, so that a child class loader loads its
   * own copies.
   */
  private static final class WithoutLibrary extends ClassLoader {

    WithoutLibrary() {
      super(OtherBuild.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (name.matches("io\\.hamstring\\.(contract|stage|recovery|kafka)\\..*")
          || name.startsWith(LibraryCandidate.class.getName())) {
        throw new ClassNotFoundException(name);
      }
      return super.loadClass(name, resolve);
    }
  }
}
