package io.hamstring.jdbc;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.stage.StageContext;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.h2.Driver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Initializes sinks in a class loader that has Spring JDBC, but not the starter. */
class SpringWithoutStarterTest {

  @TempDir Path folder;

  /** The programs to start. Public, because another class loader loads them. */
  public static final class Programs {

    private static final StageContext CONTEXT = new StageContext("balances", List.of(), Map.of());

    private Programs() {}

    public static void library() {
      sink().init(CONTEXT);
    }

    public static void declaringLibrary() {
      sink().withSeparateDataSource().init(CONTEXT);
    }

    public static void sqlStage(Path secrets) {
      // DriverManager has found only the copy of the other class loader.
      Driver.load();
      try (var stage =
          TestDatabase.inMemory().builtInStage(secrets, Map.of("statement", "SELECT :key"))) {
        stage.init(CONTEXT);
      }
    }

    private static JdbcSink sink() {
      return JdbcSink.ofRecords(TestDatabase.inMemory().dataSource(), (_, _) -> {});
    }
  }

  @Test
  void aLibrarySinkFailsAtStartup() {
    assertThatThrownBy(() -> runWithSpring("library"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContainingAll(
            "JdbcTemplate", "hamstring-spring-boot-starter", "withSeparateDataSource()");
  }

  @Test
  void aSinkThatDeclaresASeparateDataSourceStarts() {
    assertThatCode(() -> runWithSpring("declaringLibrary")).doesNotThrowAnyException();
  }

  @Test
  void aSqlStageStarts() throws IOException {
    Files.writeString(folder.resolve("password"), TestDatabase.PASSWORD);
    assertThatCode(() -> runWithSpring("sqlStage", folder)).doesNotThrowAnyException();
  }

  @Test
  void aProgramWithoutSpringStarts() {
    assertThatCode(Programs::library).doesNotThrowAnyException();
  }

  private void runWithSpring(String program, Object... arguments) throws Throwable {
    var spring = Files.createDirectories(folder.resolve("org/springframework/jdbc/core"));
    Files.createFile(spring.resolve("JdbcTemplate.class"));
    var urls = new ArrayList<>(List.of(folder.toUri().toURL()));
    for (var entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    try (var loader =
        new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {

      Stream.of(loader.loadClass(Programs.class.getName()).getMethods())
          .filter(method -> method.getName().equals(program))
          .findFirst()
          .orElseThrow()
          .invoke(null, arguments);
    } catch (InvocationTargetException failed) {
      throw failed.getCause();
    }
  }
}
