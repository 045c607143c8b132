package io.hamstring.dns;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of {@code dns-inputs} whose expected result is an alert, or none. */
class DetectionInputsTest {

  @ParameterizedTest
  @ValueSource(ints = {1, 2_000})
  void aSensorWithAWrongClockChangesNothing(int batchSize) throws Exception {
    var sorted = new DetectionChain().send(read("order-sorted.json"), batchSize);
    var interleaved = new DetectionChain().send(read("order-interleaved.json"), batchSize);

    assertThat(incidents(interleaved)).containsExactly("10.9.8.7 T1568.002");
    assertThat(interleaved).isEqualTo(sorted);
  }

  @ParameterizedTest
  @ValueSource(strings = {"case-0x20.json", "search-suffix.json", "tunnel-counter.json"})
  void harmlessQueriesCauseNoAlert(String file) throws Exception {
    assertThat(new DetectionChain().send(read(file), 2_000)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"tunnel-no-domain.json, dnscat", "tunnel-ad-tld.json, madeuprelay.ad"})
  void aTunnelCausesOneAlert(String file, String domain) throws Exception {
    var alerts = new DetectionChain().send(read(file), 2_000);

    assertThat(incidents(alerts)).containsExactly("10.9.8.7 T1071.004");
    assertThat(alerts.get(0).path("domains")).hasToString("[\"" + domain + "\"]");
    assertThat(alerts.get(0).path("name_count").asInt()).isEqualTo(10);
  }

  @Test
  void aCounterIsATunnelWhenItGoesOn() throws Exception {
    var first = read("tunnel-counter.json").get(0);
    var lines =
        IntStream.range(0, 200)
            .mapToObj(
                i ->
                    first
                        .replace("p0.", "p" + i + '.')
                        .replace("1772366400", "" + (1772366400 + i)))
            .toList();

    assertThat(lines).startsWith(read("tunnel-counter.json").toArray(String[]::new));
    assertThat(incidents(new DetectionChain().send(lines, 30)))
        .containsExactly("10.9.8.7 T1071.004");
  }

  private static List<String> incidents(List<JsonNode> alerts) {
    return alerts.stream()
        .filter(alert -> alert.path("update").asInt() == 0)
        .map(alert -> alert.path("client").asText() + ' ' + alert.at("/technique/id").asText())
        .toList();
  }

  private static List<String> read(String file) throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/dns-inputs", file));
  }
}
