package io.hamstring.bench.candidate;

import io.hamstring.bench.support.WorkerJvm;
import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/**
 * The library of another checkout, such as the last release. It runs in this JVM with the same
 * Kafka clients, so that both builds meet the same machine in each round.
 */
public final class OtherBuild {

  /** The name of its candidates. */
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
      var classes = checkout.resolve("worker-image").resolve(module).resolve("target/classes");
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

  /** Like {@link LibraryCandidate#mapping}. */
  public Candidate mapping(UnaryOperator<byte[]> function) {
    return create("mapping", List.of(UnaryOperator.class), function);
  }

  /** Like {@link LibraryCandidate#parallel}. */
  public Candidate parallel(UnaryOperator<byte[]> function, int records) {
    return create("parallel", List.of(UnaryOperator.class, int.class), function, records);
  }

  /** Like {@link LibraryCandidate#bulk}. */
  public Candidate bulk() {
    return create("bulk", List.of());
  }

  /** Like {@link LibraryCandidate#counting}. */
  public Candidate counting() {
    return create("counting", List.of());
  }

  /** Like {@link LibraryCandidate#counting(BinaryOperator)}. */
  public Candidate counting(BinaryOperator<byte[]> result) {
    return create("counting", List.of(BinaryOperator.class), result);
  }

  /** Like {@link PythonSidecar}, with the worker and the {@code sidecar.py} of this checkout. */
  public Candidate sidecar(PythonSidecar.Stage stage) throws IOException {
    return new PythonSidecar(
        NAME, stage, checkout, WorkerJvm.DEFAULT_POD.withClassPath(workerClassPath()));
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

  private Candidate create(String method, List<Class<?>> types, Object... arguments) {
    try {
      return new Renamed(
          (Candidate)
              loader
                  .loadClass(LibraryCandidate.class.getName())
                  .getMethod(method, types.toArray(Class<?>[]::new))
                  .invoke(null, arguments));
    } catch (ReflectiveOperationException | LinkageError failed) {
      throw new IllegalStateException("--baseline: this build has another API", failed);
    }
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

  /** Hides our library and the one class that calls it, so that a child loads its own. */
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
