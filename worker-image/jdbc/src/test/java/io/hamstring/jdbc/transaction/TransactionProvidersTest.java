package io.hamstring.jdbc.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransactionProvidersTest {

  @TempDir Path classes;

  @Test
  void springWithoutTheStarterGetsAWarning() throws IOException {
    var folder = Files.createDirectories(classes.resolve("org/springframework/jdbc/core"));
    Files.createFile(folder.resolve("JdbcTemplate.class"));

    assertThat(warnings())
        .singleElement()
        .asString()
        .contains("JPA", "with Spring Boot 4", "hamstring-spring-boot-starter");
  }

  @Test
  void otherProgramsGetNone() throws IOException {
    assertThat(warnings()).isEmpty();
  }

  private List<String> warnings() throws IOException {
    var warnings = new ArrayList<String>();
    try (var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
      TransactionProviders.find(loader, warnings::add);
    }
    return warnings;
  }
}
