package io.hamstring.dns;

import static io.hamstring.dns.DetectionChain.CLIENT;
import static io.hamstring.dns.DetectionChain.existing;
import static io.hamstring.dns.DetectionChain.hex;
import static io.hamstring.dns.DetectionChain.line;
import static io.hamstring.dns.DetectionChain.missing;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.dns.detector.NameModel;
import io.hamstring.dns.detector.RegisteredDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertTotalsTest {

  private static final NameModel MODEL = NameModel.load();
  private static final String OTHER = "10.0.0.2";

  @ParameterizedTest
  @CsvSource({"50, 1", "200, 7", "200, 2000", "900, 150"})
  void theLastUpdateCountsAllDomains(int count, int batchSize) throws Exception {
    var chain = new DetectionChain();
    chain.send(generated(0, count), batchSize);

    var alerts = chain.send(harmlessAt(count + 3_601), 1);

    assertThat(last(alerts).path("domain_count").asInt()).isEqualTo(count);
    assertThat(last(alerts).path("reason").asText()).startsWith("asked for " + count + " domains");
    assertThat(last(alerts).path("first_query").asText()).isEqualTo("2025-06-01T12:00:00Z");
    assertThat(alerts)
        .extracting(alert -> alert.path("alert_id"))
        .containsOnly(alerts.get(0).path("alert_id"));
    assertThat(chain.send(harmlessAt(20_000), 1)).isEqualTo(alerts);
  }

  @ParameterizedTest
  @CsvSource({"100, 1", "5000, 2000"})
  void theLastUpdateCountsAllNamesOfATunnel(int count, int batchSize) throws Exception {
    var chain = new DetectionChain();
    chain.send(
        IntStream.range(0, count)
            .mapToObj(i -> existing(i / 20, hex(i, 40) + ".evil-tools.com"))
            .toList(),
        batchSize);

    var alert = last(chain.send(harmlessAt(4_000), 1));

    assertThat(alert.path("name_count").asInt()).isEqualTo(count);
    assertThat(alert.path("domain_count").asInt()).isOne();
  }

  @Test
  void domainsThatAreAskedForAgainCountOnce() throws Exception {
    var chain = new DetectionChain();
    chain.send(generated(0, 80), 5);
    chain.send(generated(1_800, 90), 5);

    assertThat(last(chain.send(harmlessAt(6_000), 1)).path("domain_count").asInt()).isEqualTo(90);
  }

  @Test
  void withoutHelpOfTheDetectorALaterFindingEndsTheAlert() throws Exception {
    var chain = new DetectionChain(Map.of("reportEnd", false), Map.of());
    chain.send(generated(0, 60), 1);

    var before = chain.send(ofOther(generated(3_600, 5)), 5);
    var after = chain.send(ofOther(generated(3_660, 6)), 6);

    assertThat(counts(before)).endsWith(20);
    assertThat(counts(after)).endsWith(20, 60);
  }

  @Test
  void theNextIncidentOfTheClientEndsItsAlert() throws Exception {
    var chain = new DetectionChain(Map.of("reportEnd", false), Map.of());
    chain.send(generated(0, 60), 1);

    assertThat(counts(chain.send(generated(9_000, 5), 5))).endsWith(20, 60, 5);
  }

  @Test
  void aClientWhoseClockIsAheadCausesOnlyOneEarlyUpdate() throws Exception {
    var lines = new ArrayList<String>();
    for (var line : generated(0, 100)) {
      lines.add(line);
      lines.addAll(harmlessAt(7_200 + lines.size() / 2));
    }
    var chain = new DetectionChain();

    chain.send(lines, 1);

    assertThat(counts(chain.send(harmlessAt(12_000), 1))).hasSizeLessThan(5).endsWith(100);
  }

  @Test
  void hamstringsFormatHasNoRecordForTheEndAndRespectsTheAllowList() throws Exception {
    var chain =
        new DetectionChain(
            Map.of(), Map.of("format", "hamstring", "allowedClients", List.of(OTHER)));
    chain.send(generated(0, 5), 5);
    chain.send(ofOther(generated(0, 5)), 5);

    assertThat(chain.send(harmlessAt(9_000), 1))
        .extracting(alert -> alert.path("src_ip").asText())
        .containsExactly(CLIENT);
  }

  /** Leaves out the few names that the model takes for real sites. */
  private static List<String> generated(int firstSecond, int count) {
    var names =
        IntStream.range(0, 2 * count)
            .mapToObj(i -> hex(i, 16) + ".com")
            .filter(name -> !MODEL.isKnownSite(RegisteredDomain.of(name).orElseThrow()))
            .toList();
    return IntStream.range(0, count).mapToObj(i -> missing(firstSecond + i, names.get(i))).toList();
  }

  private static List<String> ofOther(List<String> lines) {
    return lines.stream().map(line -> line.replace(CLIENT, OTHER)).toList();
  }

  /** A line of another subnet, so that the collector repeats nothing with it. */
  private static List<String> harmlessAt(int second) {
    return List.of(line("10.0.9.9", second, "www.example.org", "A", "NOERROR", ""));
  }

  private static List<Integer> counts(List<JsonNode> alerts) {
    return alerts.stream()
        .filter(alert -> CLIENT.equals(alert.path("client").asText()))
        .map(alert -> alert.path("domain_count").asInt())
        .toList();
  }

  private static JsonNode last(List<JsonNode> alerts) {
    return alerts.get(alerts.size() - 1);
  }
}
