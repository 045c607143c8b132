package io.hamstring.cli.kubelet;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KubeletSettingsTest {

  @Test
  void backOffDoublesWithEachStart() {
    var settings = KubeletSettings.of(Path.of("any"), List.of());

    assertThat(
            IntStream.rangeClosed(1, 8)
                .mapToObj(settings::restartDelay)
                .map(delay -> delay.toMillis()))
        .containsExactly(200L, 400L, 800L, 1600L, 3200L, 6400L, 10_000L, 10_000L);
    assertThat(settings.restartDelay(1_000)).hasSeconds(10);
  }
}
