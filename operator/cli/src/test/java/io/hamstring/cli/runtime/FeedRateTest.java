package io.hamstring.cli.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.cli.kubelet.LocalPod;
import io.hamstring.cli.runtime.WorkerKiller.KillRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class FeedRateTest {

  private static final LocalPod POD =
      new LocalPod("security", "dns-a-0", "a", "127.0.0.2", Optional.of(1L), Path.of("log"));

  /**
   * 1,000 records with kills at 2 s and 10 s: 75 records a second, the last 250 only after the
   * kills.
   */
  @ParameterizedTest(name = "after {0} ms, kills pending {1}: {2}")
  @CsvSource({
    "0, true, 0",
    "2000, true, 150",
    "9999, true, 749",
    "10000, true, 750",
    "60000, true, 750",
    "5000, false, 375",
    "12000, false, 900",
    "13334, false, 1000"
  })
  void recordsAreFedBeforeAndAfterEveryKill(long millis, boolean killsPending, long expected) {
    var workerKiller = new WorkerKiller(List.of(new KillRequest("a", 2), new KillRequest("a", 10)));
    var feedRate = workerKiller.feedRate(1_000);
    while (!killsPending && !workerKiller.pending().isEmpty()) {
      workerKiller.nextVictim(Duration.ofSeconds(10), List.of(POD), stage -> true);
    }

    assertThat(feedRate.allowedRecords(Duration.ofMillis(millis))).isEqualTo(expected);
  }

  @Test
  void parsesStageAtSeconds() {
    assertThat(parse("dga-detector@10")).isEqualTo(new KillRequest("dga-detector", 10));
    assertThat(parse("a@1.5")).isEqualTo(new KillRequest("a", 1.5));
    assertThat(parse("a@1.5")).hasToString("a@1.5");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a", "a@", "@3", "a@-1", "a@x", "a@NaN", "a@1e9"})
  void rejectsOtherFormatsWithAnExample(String text) {
    assertThatThrownBy(() -> parse(text))
        .isInstanceOf(TypeConversionException.class)
        .hasMessageContaining("STAGE@SECONDS");
  }

  private static KillRequest parse(String text) {
    return new KillRequest.Converter().convert(text);
  }
}
