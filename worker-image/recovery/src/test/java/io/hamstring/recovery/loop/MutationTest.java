package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.recovery.simulation.RebalanceProtocol;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that {@link StageSimulation} or another test detects each defect of {@link Mutant}. The
 * defect is compiled and loaded instead of the original class.
 */
@Tag("nightly")
class MutationTest {

  /** Seeds to try for each protocol; most defects are detected by the first one. */
  private static final int SEEDS = Integer.getInteger("hamstring.mutants.seeds", 200);

  private static final String CORE = "io.hamstring.recovery.";

  @TempDir Path folder;

  /** The property {@code hamstring.mutants} is a pattern for the names of those to try. */
  static Stream<Mutant> mutants() {
    var names = System.getProperty("hamstring.mutants", ".*");
    return Stream.of(Mutant.values()).filter(mutant -> mutant.name().matches(names));
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void aTestDetectsTheDefect(Mutant mutant) throws Exception {
    compile(mutant);

    Optional<String> detected;
    try (var loader = new MutatedCore(folder.resolve("classes"))) {
      detected = mutant.test == null ? simulate(loader) : runTest(loader, mutant);
    }

    assertThat(detected).as("%s was not detected", mutant).isPresent();
    System.out.println(mutant + ": " + detected.orElseThrow());
  }

  private void compile(Mutant mutant) throws IOException {
    var files = new ArrayList<String>();
    for (var edit : mutant.edits) {
      var copy = folder.resolve("source").resolve(edit.type() + ".java");
      Files.createDirectories(copy.getParent());
      Files.writeString(copy, edit.apply());
      files.add(copy.toString());
    }
    var classes = Files.createDirectories(folder.resolve("classes"));
    var options =
        new ArrayList<>(
            List.of("-proc:none", "-nowarn", "-d", classes.toString(), "-cp", classPath()));
    options.addAll(files);
    var errors = new ByteArrayOutputStream();
    int result =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, errors, options.toArray(String[]::new));
    assertThat(result).as(() -> errors.toString()).isZero();
  }

  private static Optional<String> simulate(MutatedCore loader) throws Exception {
    var protocols = loader.loadClass(RebalanceProtocol.class.getName());
    var run =
        loader.loadClass(StageSimulation.class.getName()).getMethod("run", protocols, long.class);
    for (long seed = 0; seed < SEEDS; seed++) {
      for (var protocol : protocols.getEnumConstants()) {
        var detected = failure(run, null, protocol, seed);
        if (detected.isPresent()) {
          return Optional.of(protocol + ", seed " + seed + ": " + detected.get());
        }
      }
    }
    return Optional.empty();
  }

  /** Runs the test of a defect, with each protocol if it has this parameter. */
  private static Optional<String> runTest(MutatedCore loader, Mutant mutant) throws Exception {
    var type = loader.loadClass(mutant.test.getName());
    var method =
        Stream.of(type.getDeclaredMethods())
            .filter(each -> each.getName().equals(mutant.testMethod))
            .findFirst()
            .orElseThrow();
    var constructor = type.getDeclaredConstructor();
    constructor.setAccessible(true);
    method.setAccessible(true);
    if (method.getParameterCount() == 0) {
      return failure(method, constructor.newInstance());
    }
    for (var protocol : method.getParameterTypes()[0].getEnumConstants()) {
      var detected = failure(method, constructor.newInstance(), protocol);
      if (detected.isPresent()) {
        return detected;
      }
    }
    return Optional.empty();
  }

  private static Optional<String> failure(Method method, Object target, Object... arguments)
      throws IllegalAccessException {
    try {
      method.invoke(target, arguments);
      return Optional.empty();
    } catch (InvocationTargetException failed) {
      return Optional.of(
          failed
              .getCause()
              .toString()
              .lines()
              .filter(line -> !line.isBlank())
              .findFirst()
              .orElse(""));
    }
  }

  private static String classPath() {
    return location(ProcessingLoop.class)
        + File.pathSeparator
        + System.getProperty("java.class.path");
  }

  private static Path location(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException broken) {
      throw new IllegalStateException(broken);
    }
  }

  /** Loads the core and its simulation with the defective classes. */
  private static final class MutatedCore extends URLClassLoader {

    MutatedCore(Path mutated) throws IOException {
      super(
          new URL[] {
            mutated.toUri().toURL(),
            location(ProcessingLoop.class).toUri().toURL(),
            location(StageSimulation.class).toUri().toURL()
          },
          MutationTest.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      synchronized (getClassLoadingLock(name)) {
        if (!name.startsWith(CORE)) {
          return super.loadClass(name, resolve);
        }
        var loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
      }
    }
  }
}
