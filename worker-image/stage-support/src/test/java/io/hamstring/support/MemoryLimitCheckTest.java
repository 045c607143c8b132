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

  @TempDir Path cgroup;

  @ParameterizedTest
  @ValueSource(strings = {"memory.max", "memory/memory.limit_in_bytes"})
  void aHeapAboveTheLimitGetsAHeapSizeThatFits(String file) throws IOException {
    write(file, "402653184");

    assertThat(MemoryLimitCheck.warning(cgroup, HEAP, "javaOptions").orElseThrow())
        .contains("grow to 9648 MiB", "OOMKilled. Set -Xmx256m in javaOptions");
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

    assertThat(MemoryLimitCheck.warning(cgroup, HEAP, "javaOptions")).isEmpty();
  }

  private void write(String file, String limit) throws IOException {
    Files.createDirectories(cgroup.resolve(file).getParent());
    Files.writeString(cgroup.resolve(file), limit + "\n");
  }
}
