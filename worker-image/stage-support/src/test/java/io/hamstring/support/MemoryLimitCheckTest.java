package io.hamstring.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryLimitCheckTest {

  private static final long HEAP = 9_648L << 20;
  private static final Runtime.Version OLD_JAVA = Runtime.Version.parse("17.0.9");

  @TempDir Path cgroup;

  @ParameterizedTest
  @ValueSource(strings = {"memory.max", "memory/memory.limit_in_bytes"})
  void aHeapAboveTheLimitGetsBothRemedies(String file) throws IOException {
    write(file, "402653184");

    assertThat(MemoryLimitCheck.warning(cgroup, HEAP, OLD_JAVA, "javaOptions").orElseThrow())
        .contains("grow to 9648 MiB", "Java 17.0.20", "add -XX:MaxRAM=384m to javaOptions");
  }

  @ParameterizedTest
  @ValueSource(strings = {"26", "27.0.1", "28"})
  void aJavaWithoutMaxRamGetsAHeapSize(String java) throws IOException {
    write("memory.max", "402653184");

    assertThat(
            MemoryLimitCheck.warning(cgroup, HEAP, Runtime.Version.parse(java), "javaOptions")
                .orElseThrow())
        .endsWith("OOMKilled. Set -Xmx256m in javaOptions")
        .doesNotContain("MaxRAM");
  }

  @ParameterizedTest
  @CsvSource({
    "memory.max, 17179869184",
    "memory.max, max",
    "memory.max, ''",
    "memory/memory.limit_in_bytes, 9223372036854771712",
    "pids.max, 100"
  })
  void aHigherOrUnknownLimitGivesNoWarning(String file, String limit) throws IOException {
    write(file, limit);

    assertThat(MemoryLimitCheck.warning(cgroup, HEAP, OLD_JAVA, "javaOptions")).isEmpty();
  }

  private void write(String file, String limit) throws IOException {
    Files.createDirectories(cgroup.resolve(file).getParent());
    Files.writeString(cgroup.resolve(file), limit + "\n");
  }
}
