package io.hamstring.dns.alerter;

import static io.hamstring.support.TestRecords.batch;
import static io.hamstring.support.TestRecords.batchAt;
import static io.hamstring.support.TestRecords.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.dns.format.DeterministicId;
import io.hamstring.stage.Batch;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.RecordWithoutOutput;
import io.hamstring.stage.RejectedRecord;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.support.Json;
import io.hamstring.support.TestStageSettings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlerterProcessorTest {

  private static final Output ALERTS = new Output("hamstring_alerts", StageType.CUSTOM);
  private static final Output SIEM = new Output("siem", StageType.CUSTOM);
  private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
  private static final String FIRST = DeterministicId.of("10.0.0.1 dga " + NOON, "alert");

  @Test
  void aFindingBecomesAnAlertThatPeopleUnderstand() throws Exception {
    var alerter = alerter(Map.of());
    var finding = batch(generated("10.0.0.1", 0, 300, 2));

    var outputs = alerter.process(finding, alerter.initialState()).outputs();

    assertThat(outputs).extracting(OutputRecord::topic).containsExactly("hamstring_alerts", "siem");
    assertThat(text(outputs.get(0).headers().get(0).value())).isEqualTo(FIRST);
    assertThat(text(outputs.get(0).value()))
        .isEqualTo(
            "{\"alert_id\":\""
                + FIRST
                + "\",\"update\":0,\"client\":\"10.0.0.1\",\"detector\":\"dga\","
                + "\"severity\":\"medium\","
                + "\"reason\":\"asked for 2 domains that do not exist, with random-looking names,"
                + " in 5 minutes\",\"domains\":[\"d0.com\",\"d1.com\"],"
                + "\"names\":[\"www.d0.com\",\"www.d1.com\"],\"domain_count\":2,\"name_count\":2,"
                + "\"first_query\":\"2026-03-01T12:00:00Z\","
                + "\"last_query\":\"2026-03-01T12:05:00Z\",\"score\":0.97,"
                + "\"technique\":{\"id\":\"T1568.002\",\"name\":\"Domain Generation Algorithms\"},"
                + "\"uids\":[\"C1\"]}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1  | 0    | asked for a domain that does not exist, with random-looking names, in 1 second
          61 | 99   | asked for 61 domains that do not exist, with random-looking names, in 99 seconds
          61 | 5999 | asked for 61 domains that do not exist, with random-looking names, in 1 hour
          """)
  void theReasonIsASentence(int domains, int seconds, String reason) throws Exception {
    var alerts = alerts(alerter(Map.of()), generated("10.0.0.1", 0, seconds, domains));

    assertThat(alerts.get(0).path("reason").asText()).isEqualTo(reason);
  }

  @Test
  void aTunnelNamesItsDomain() throws Exception {
    var finding =
        finding("tunnel", "10.0.0.1", 0, 60, 1).replace("\"name_count\":1", "\"name_count\":300");

    var alert = alerts(alerter(Map.of()), finding).get(0);

    assertThat(alert.path("severity").asText()).isEqualTo("high");
    assertThat(alert.path("technique").path("id").asText()).isEqualTo("T1071.004");
    assertThat(alert.path("reason").asText())
        .isEqualTo("asked for 300 names under d0.com that look like encoded data, in 60 seconds");
  }

  @Test
  void anOngoingAlertIsWrittenAgainEveryFiveMinutesUnderTheSameId() throws Exception {
    var findings =
        IntStream.rangeClosed(0, 10)
            .mapToObj(minute -> generated("10.0.0.1", 0, 60 * minute, 10))
            .toArray(String[]::new);

    var alerts = alerts(alerter(Map.of()), findings);

    assertThat(alerts)
        .extracting(alert -> alert.path("last_query").asText())
        .containsExactly("2026-03-01T12:00:00Z", "2026-03-01T12:05:00Z", "2026-03-01T12:10:00Z");
    assertThat(alerts).allMatch(alert -> alert.path("alert_id").asText().equals(FIRST));
    assertThat(alerts).extracting(alert -> alert.path("update").asInt()).containsExactly(0, 1, 2);
  }

  @Test
  void anAlertIsWrittenAgainAtOnceWhenItBecomesMoreSevere() throws Exception {
    var alerts =
        alerts(
            alerter(Map.of()),
            generated("10.0.0.1", 0, 1, 19),
            generated("10.0.0.1", 0, 2, 20),
            generated("10.0.0.1", 0, 3, 21));

    assertThat(alerts)
        .extracting(alert -> alert.path("severity").asText())
        .containsExactly("medium", "high");
  }

  @Test
  void afterAQuietPeriodTheNextFindingIsANewAlert() throws Exception {
    var alerts =
        alerts(
            alerter(Map.of("quietPeriod", "30m")),
            generated("10.0.0.1", 0, 60, 5),
            generated("10.0.0.1", 60 + 1800, 1920, 5),
            generated("10.0.0.1", 1920 + 1801, 4000, 5));

    assertThat(alerts).extracting(alert -> alert.path("update").asInt()).containsExactly(0, 1, 0);
    assertThat(alerts.stream().map(alert -> alert.path("alert_id").asText()).distinct()).hasSize(2);
  }

  @Test
  void eachClientAndDetectorHasItsOwnAlert() throws Exception {
    var alerts =
        alerts(
            alerter(Map.of()),
            generated("10.0.0.1", 0, 1, 5),
            generated("10.0.0.2", 0, 1, 5),
            finding("tunnel", "10.0.0.1", 0, 1, 1),
            generated("10.0.0.1", 0, 2, 5));

    assertThat(alerts).hasSize(3);
  }

  @Test
  void replayingTheLastRecordsRebuildsTheState() throws Exception {
    var alerter = alerter(Map.of());
    var first = batchAt(100, generated("10.0.0.1", 0, 1, 5));
    var next = batchAt(101, generated("10.0.0.1", 0, 2, 5));
    alerter.process(first, alerter.initialState());

    var restarted = alerter(Map.of());
    var rebuilt = restarted.process(first, restarted.initialState()).state();

    assertThat(restarted.lookBack()).isEqualTo(1_000);
    assertThat(restarted.process(next, rebuilt).outputs()).isEmpty();
    assertThat(restarted.process(next, rebuilt).recordsWithoutOutput())
        .extracting(RecordWithoutOutput::rule)
        .containsExactly("part of an ongoing alert");
  }

  @Test
  void theIdDoesNotDependOnTheRecordThatStartedTheAlert() throws Exception {
    var fromLaterFinding =
        written(alerter(Map.of()), batchAt(777, generated("10.0.0.1", 0, 90, 9)));

    assertThat(fromLaterFinding).singleElement().asString().contains(FIRST);
  }

  @Test
  void anAlerterThatOnlyForwardsNeedsNoStateStore() {
    assertThat(alerter(Map.of("format", "hamstring")).initialState()).isNull();
  }

  @Test
  void theNumberOfRememberedAlertsIsLimited() throws Exception {
    var alerter = alerter(Map.of("maxOngoingAlerts", 100));
    var findings =
        IntStream.range(0, 5_000)
            .mapToObj(i -> generated("10.0." + i / 250 + "." + i % 250, 0, 1, 5))
            .toArray(String[]::new);

    var result = alerter.process(batch(findings), alerter.initialState());

    assertThat(result.outputs()).hasSize(2 * 5_000);
    var totals = ((StateSnapshot) result.state()).totals();
    assertThat(totals.entries()).isBetween(90, 100);
    assertThat(totals.evictions()).isEqualTo(5_000 - totals.entries());
  }

  @Test
  void allowedClientsAndDomainsCauseNoAlert() throws Exception {
    var config =
        Map.<String, Object>of(
            "allowedClients", List.of("10.1.0.0/16", "2001:db8::7"),
            "allowedDomains", List.of("D0.com", "www.d1.com"));

    assertThat(alerts(alerter(config), generated("10.1.7.7", 0, 1, 30))).isEmpty();
    assertThat(alerts(alerter(config), generated("2001:db8:0::7", 0, 1, 30))).isEmpty();
    assertThat(alerts(alerter(config), generated("10.0.0.1", 0, 1, 3))).isEmpty();
    assertThat(alerts(alerter(config), generated("10.0.0.1", 0, 1, 4)).get(0).path("domains"))
        .hasToString("[\"d2.com\",\"d3.com\"]");
  }

  @Test
  void theElasticCommonSchemaIsAnOption() throws Exception {
    var alert = alerts(alerter(Map.of("format", "ecs")), generated("10.0.0.1", 0, 60, 30)).get(0);

    assertThat(alert.path("@timestamp").asText()).isEqualTo("2026-03-01T12:01:00Z");
    assertThat(alert.at("/event/kind").asText()).isEqualTo("alert");
    assertThat(alert.at("/event/severity").asInt()).isEqualTo(73);
    assertThat(alert.at("/source/ip").asText()).isEqualTo("10.0.0.1");
    assertThat(alert.at("/threat/technique/subtechnique/id/0").asText()).isEqualTo("T1568.002");
    assertThat(alert.at("/message").asText())
        .startsWith("10.0.0.1 asked for 30 domains that do not exist");
  }

  @Test
  void alertsInHamstringsFormatAreForwardedUnchanged() throws Exception {
    var finding = generated("10.0.0.1", 0, 1, 5);
    var other = "{\"overall_score\": 0.9, \"src_ip\": \"10.0.0.1\"}";

    assertThat(written(alerter(Map.of("format", "hamstring")), batch(finding, finding)))
        .containsExactly(finding, finding);
    assertThat(written(alerter(Map.of()), batch(other, other))).containsExactly(other, other);
  }

  @Test
  void invalidAlertsAreRejected() throws Exception {
    var alerter = alerter(Map.of());

    assertThat(
            alerter.process(batch("garbage", null, "[]"), alerter.initialState()).rejectedRecords())
        .extracting(RejectedRecord::reason)
        .hasSize(3)
        .allMatch(reason -> reason.startsWith("not an alert"));
  }

  private static StageProcessor<Object> alerter(Map<String, Object> config) {
    return TestStageSettings.processor(StageType.ALERTER, config, ALERTS, SIEM);
  }

  private static List<JsonNode> alerts(StageProcessor<Object> alerter, String... findings)
      throws Exception {
    return written(alerter, batch(findings)).stream()
        .map(alert -> (JsonNode) Json.line(alert.getBytes(UTF_8)).orElseThrow())
        .toList();
  }

  private static List<String> written(StageProcessor<Object> alerter, Batch batch)
      throws Exception {
    var written = new ArrayList<String>();
    for (var output : alerter.process(batch, alerter.initialState()).outputs()) {
      if (output.topic().equals(ALERTS.topic())) {
        written.add(text(output.value()));
      }
    }
    return written;
  }

  private static String generated(String client, int from, int to, int domains) {
    return finding("generated_domains", client, from, to, domains);
  }

  private static String finding(String kind, String client, int from, int to, int domains) {
    return String.format(
        Locale.ROOT,
        "{\"overall_score\":0.9,\"result\":[],\"src_ip\":\"%s\",\"detector_name\":\"%s\","
            + "\"finding\":{\"kind\":\"%s\",\"score\":0.97,\"domains\":[%s],\"names\":[%s],"
            + "\"domain_count\":%d,\"name_count\":%d,\"name_length\":52,"
            + "\"first_query\":\"%s\",\"last_query\":\"%s\",\"uids\":[\"C1\"]}}",
        client,
        kind.equals("tunnel") ? "tunnel" : "dga",
        kind,
        names("d", domains),
        names("www.d", domains),
        domains,
        domains,
        NOON.plusSeconds(from),
        NOON.plusSeconds(to));
  }

  private static String names(String prefix, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> "\"" + prefix + i + ".com\"")
        .collect(Collectors.joining(","));
  }
}
