package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.hamstring.recovery.simulation.RebalanceProtocol;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that {@link StageSimulation} or another test detects each defect of {@link Mutant}. The
 * defect is compiled and loaded instead of the original class. A defect counts as detected only if
 * a check fails, and the same run passes without the defect.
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

    var detection = firstFailure(mutant).orElseGet(() -> fail(mutant + " was not detected"));

    if (!isFailedCheck(detection.failure())) {
      fail(detection.check() + " broke before it detected " + mutant, detection.failure());
    }
    try (var original = new MutatedCore(Files.createDirectory(folder.resolve("no-classes")))) {
      assertThat(detection.check().failureIn(original))
          .as("%s without the defect", detection.check())
          .isEmpty();
    }
    System.out.println(mutant + ": " + detection);
  }

  private record Detection(Check check, Throwable failure) {

    @Override
    public String toString() {
      return check + ": " + failure.toString().lines().limit(2).collect(Collectors.joining(" "));
    }
  }

  private Optional<Detection> firstFailure(Mutant mutant) throws Exception {
    try (var mutated = new MutatedCore(folder.resolve("classes"))) {
      for (var check : (mutant.test == null ? simulations() : testsOf(mutant)).toList()) {
        var failure = check.failureIn(mutated);
        if (failure.isPresent()) {
          return Optional.of(new Detection(check, failure.get()));
        }
      }
      return Optional.empty();
    }
  }

  /** The core checks its own rules too. Each loader has a {@link SimulationError} of its own. */
  private static boolean isFailedCheck(Throwable failure) {
    return failure instanceof AssertionError
        || failure instanceof IllegalStateException
        || failure.getClass().getName().equals(SimulationError.class.getName());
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

  private static Stream<Check> simulations() {
    return LongStream.range(0, SEEDS)
        .boxed()
        .flatMap(
            seed ->
                Stream.of(RebalanceProtocol.values())
                    .map(
                        protocol ->
                            new Check(StageSimulation.class, "run", List.of(protocol, seed))));
  }

  /** The test of a defect, with each protocol if it has this parameter. */
  private static Stream<Check> testsOf(Mutant mutant) {
    var parameters = methodOf(mutant.test, mutant.testMethod).getParameterTypes();
    Stream<List<Object>> arguments =
        parameters.length == 0
            ? Stream.of(List.of())
            : Stream.of(parameters[0].getEnumConstants()).map(List::<Object>of);
    return arguments.map(each -> new Check(mutant.test, mutant.testMethod, each));
  }

  private static Method methodOf(Class<?> type, String name) {
    return Stream.of(type.getDeclaredMethods())
        .filter(each -> each.getName().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** One run of a test or of the simulation. */
  private record Check(Class<?> type, String method, List<Object> arguments) {

    Optional<Throwable> failureIn(ClassLoader core) throws ReflectiveOperationException {
      var loaded = core.loadClass(type.getName());
      var test = methodOf(loaded, method);
      test.setAccessible(true);
      var target = Modifier.isStatic(test.getModifiers()) ? null : instanceOf(loaded);
      var values = arguments.toArray();
      for (int i = 0; i < values.length; i++) {
        if (values[i] instanceof Enum<?> constant) {
          values[i] = test.getParameterTypes()[i].getEnumConstants()[constant.ordinal()];
        }
      }
      try {
        test.invoke(target, values);
        return Optional.empty();
      } catch (InvocationTargetException failed) {
        return Optional.of(failed.getCause());
      }
    }

    private static Object instanceOf(Class<?> test) throws ReflectiveOperationException {
      var constructor = test.getDeclaredConstructor();
      constructor.setAccessible(true);
      return constructor.newInstance();
    }

    @Override
    public String toString() {
      return type.getSimpleName() + "." + method + arguments;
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
