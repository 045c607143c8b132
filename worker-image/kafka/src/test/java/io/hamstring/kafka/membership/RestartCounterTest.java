package io.hamstring.kafka.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestartCounterTest {

  private static final Instant NOW = Instant.ofEpochSecond(1_700_000_000);

  @TempDir Path folder;

  @Test
  void restartsAreCountedFromOne() throws IOException {
    assertThat(RestartCounter.openAndIncrement(folder.resolve("new"), NOW).current()).isEqualTo(1);
    assertThat(RestartCounter.openAndIncrement(folder.resolve("new"), NOW).current()).isEqualTo(2);
    assertThat(RestartCounter.openAndIncrement(folder.resolve("new"), NOW).current()).isEqualTo(3);
  }

  @Test
  void restartsStayToCleanUpUntilTheyAreMarked() throws IOException {
    RestartCounter.openAndIncrement(folder, NOW);
    RestartCounter.openAndIncrement(folder, NOW);
    var third = RestartCounter.openAndIncrement(folder, NOW);
    var before = third.restartsToCleanUp();
    third.markCleanedUp();
    var fourth = RestartCounter.openAndIncrement(folder, NOW);

    assertThat(before).containsExactly(1L, 2L);
    assertThat(third.restartsToCleanUp()).isEmpty();
    assertThat(fourth.restartsToCleanUp()).containsExactly(3L);
  }

  @Test
  void aRestartOfTheSameProcessIsCountedToo() throws IOException {
    var first = RestartCounter.openAndIncrement(folder, NOW);
    first.increment();

    assertThat(first.current()).isEqualTo(2);
    assertThat(first.restartsToCleanUp()).containsExactly(1L);
    assertThat(RestartCounter.openAndIncrement(folder, NOW).current()).isEqualTo(3);
  }

  @Test
  void aDamagedFileNeverLeadsToAUsedNumber() throws IOException {
    for (var content : new String[] {"", "boot 7", "boot 7\nsettled x\n", "\u0000\u0001"}) {
      Files.writeString(folder.resolve("boot"), content);

      var first = RestartCounter.openAndIncrement(folder, NOW);
      var second = RestartCounter.openAndIncrement(folder, NOW);

      assertThat(first.current()).isEqualTo(NOW.getEpochSecond());
      assertThat(second.current()).isEqualTo(NOW.getEpochSecond() + 1);
      assertThat(second.restartsToCleanUp()).containsExactly(first.current());
    }
  }

  @Test
  void aBinaryFileIsTreatedAsDamaged() throws IOException {
    Files.write(folder.resolve("boot"), new byte[] {(byte) 0xff, (byte) 0xfe, 0});

    assertThat(RestartCounter.openAndIncrement(folder, NOW).current())
        .isEqualTo(NOW.getEpochSecond());
  }

  @Test
  void aRestartThatCrashedWhileCountingIsCountedAgain() throws IOException {
    RestartCounter.openAndIncrement(folder, NOW);
    Files.writeString(folder.resolve("boot.next"), "boot 2\nsett");

    assertThat(RestartCounter.openAndIncrement(folder, NOW).current()).isEqualTo(2);
  }

  @Test
  void atMostAHundredRestartsAreCleanedUp() throws IOException {
    Files.writeString(folder.resolve("boot"), "boot 5000\nsettled 10\n");

    assertThat(RestartCounter.openAndIncrement(folder, NOW).restartsToCleanUp())
        .hasSize(100)
        .endsWith(5_000L);
  }

  @Test
  void aFolderThatCannotBeWrittenIsAnError() throws IOException {
    var file = Files.writeString(folder.resolve("file"), "");

    assertThatThrownBy(() -> RestartCounter.openAndIncrement(file, NOW))
        .isInstanceOf(IOException.class);
  }
}
