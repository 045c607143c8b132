package io.hamstring.cli.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class RunFolderTest {

  private static final int ENDED_PROCESS = Integer.MAX_VALUE;

  @TempDir private Path folder;

  @Test
  void onlyItsOwnerCanOpenTheFolder() throws Exception {
    var run = RunFolder.create("test-runs");
    var permissions = Files.getPosixFilePermissions(run.path());
    run.discard();

    assertThat(PosixFilePermissions.toString(permissions)).isEqualTo("rwx------");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void anOldFolderThatCannotBeDeletedDoesNotFailTheRun() throws Exception {
    var stuck = folder.resolve("20200102-000000-" + ENDED_PROCESS);
    var older = Files.createDirectory(folder.resolve("20200101-000000-" + ENDED_PROCESS));
    for (int day = 3; day <= 5; day++) {
      Files.createDirectory(folder.resolve("2020010%d-000000-%d".formatted(day, ENDED_PROCESS)));
    }
    // Permissions do not stop root, but a path beyond the system's limit stops everyone.
    var deep = Path.of(("d".repeat(200) + "/").repeat(15));
    var tail = Files.createDirectories(stuck.resolve(deep)).resolve("tail");
    Files.createDirectories(folder.resolve("tail").resolve(deep));
    Files.move(folder.resolve("tail"), tail);

    try {
      new RunFolder(folder.resolve("20200105-000000-" + ENDED_PROCESS)).close();
    } finally {
      Files.move(tail, folder.resolve("tail"));
    }

    assertThat(older).doesNotExist();
  }

  @Test
  void aFullDiskInTheBrokersLogIsExplained() throws Exception {
    var log = Files.createDirectories(folder.resolve("broker")).resolve("broker.log");
    Files.writeString(log, "ERROR java.io.IOException: No space left on device\nINFO stopping\n");

    assertThat(RunFolder.explain("the broker process has ended", folder))
        .isEqualTo("the disk containing " + folder + " is full; free up space and try again");
    assertThat(RunFolder.explain("something else", folder.resolve("other")))
        .isEqualTo("something else");
  }
}
