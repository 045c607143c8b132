package io.hamstring.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("sql")
class PostgresServerTest {

  @TempDir private Path folder;

  @Test
  void withoutDebiansPackageTheServerIsFoundInThePath() throws IOException {
    var releases = folder.resolve("debian");
    var clientOnly = install("libpq", "initdb", "psql");
    var server = install("my server", "initdb", "postgres");
    var path = clientOnly + "::" + server;

    assertThat(PostgresServer.programs(releases, clientOnly.toString())).isEmpty();
    assertThat(PostgresServer.programs(releases, path)).contains(server);

    install("debian/15/bin", "initdb", "postgres");
    var newest = install("debian/17/bin", "initdb", "postgres");
    assertThat(PostgresServer.programs(releases, path)).contains(newest);
  }

  private Path install(String name, String... programs) throws IOException {
    var bin = Files.createDirectories(folder.resolve(name));
    for (var program : programs) {
      assertThat(Files.createFile(bin.resolve(program)).toFile().setExecutable(true)).isTrue();
    }
    return bin;
  }
}
