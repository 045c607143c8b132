package io.hamstring.cli.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassArchivesTest {

  @Test
  void theNextRunRepeatsAFailedDump(@TempDir Path cache) {
    var archives = new ClassArchives(cache.resolve("1"));

    // This JVM lacks the option that a dump needs.
    archives.write(Map.of(ClassArchives.BROKER, ProcessHandle.current().pid()));

    assertThat(archives.folder()).isEmptyDirectory();
    assertThat(archives.jvmOptions(ClassArchives.BROKER, true))
        .contains("-XX:+RecordDynamicDumpInfo");
  }
}
