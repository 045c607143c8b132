package io.hamstring.dns.detector;

import static io.hamstring.dns.TestLogLines.line;
import static io.hamstring.support.TestRecords.batch;
import static io.hamstring.support.TestRecords.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.dns.TestBatchJson;
import io.hamstring.dns.format.OutputLimits;
import io.hamstring.dns.state.StateLimit;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Result;
import io.hamstring.stage.StateSnapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TunnelDetectorProcessorTest {

  private static final StateSnapshot NONE = StateSnapshot.EMPTY;

  /** Each name carries 60 characters. */
  private static final String[] TUNNEL =
      IntStream.range(0, 100).mapToObj(i -> name(i, "t.evil-tools.com")).toArray(String[]::new);

  @Test
  void aTunnelIsDetectedWhenItHasSentEnoughData() throws Exception {
    var few = detected(builtIn(), NONE, Arrays.copyOf(TUNNEL, 12));
    var many = detected(builtIn(), few.state(), Arrays.copyOfRange(TUNNEL, 12, 16));

    assertThat(few.outputs()).isEmpty();
    assertThat(few.recordsWithoutOutput().get(0).rule()).isEqualTo("below threshold");
    assertThat(many.outputs()).extracting(OutputRecord::topic).containsExactly("alerts", "next");
    assertThat(text(many.outputs().get(0).value()))
        .contains("\"src_ip\":\"10.0.0.1\"", "\"domains\":[\"evil-tools.com\"]")
        .contains("\"kind\":\"tunnel\"", "\"name_count\":16", "\"request_count\":10");
  }

  @Test
  void repeatedNamesCountOnce() throws Exception {
    var state = detected(builtIn(), NONE, Arrays.copyOf(TUNNEL, 12)).state();

    assertThat(detected(builtIn(), state, Arrays.copyOf(TUNNEL, 12)).outputs()).isEmpty();
  }

  @Test
  void namesOfLaterLinesDoNotCountForOldLines() throws Exception {
    var later = IntStream.range(1_000, 1_012).mapToObj(i -> name(i, "t.evil-tools.com"));
    var state = detected(builtIn(), NONE, later.toArray(String[]::new)).state();

    assertThat(detected(builtIn(), state, Arrays.copyOf(TUNNEL, 4)).outputs()).isEmpty();
  }

  /** Software that runs on many clients is rarely a tunnel. */
  @Test
  void aDomainThatManyClientsAskForNeedsMoreData() throws Exception {
    var state = NONE;
    for (int client = 2; client < 60; client++) {
      var line = TUNNEL[0].replace("10.0.0.1", "10.0.0." + client);
      state = detected(builtIn(), state, line).state();
    }

    assertThat(detected(builtIn(), state, TUNNEL).outputs()).isEmpty();
    assertThat(detected(builtIn(), NONE, TUNNEL).outputs()).isNotEmpty();
  }

  @Test
  void lookUpServicesAndHostNamesAreNotTunnels() throws Exception {
    var lookups = IntStream.range(0, 100).mapToObj(i -> name(i, "avqs.mcafee.com"));
    var hosts =
        IntStream.range(0, 500)
            .mapToObj(
                i -> line("10.0.0.1", 1, "db-" + i + ".prod.frankfurt.big-shop.com", "NOERROR"));

    assertThat(detected(builtIn(), NONE, lookups.toArray(String[]::new)).outputs()).isEmpty();
    assertThat(detected(builtIn(), NONE, hosts.toArray(String[]::new)).outputs()).isEmpty();
  }

  /** A custom model reads the similarities of the newest names, as in HAMSTRING. */
  @Test
  void eachClientAndDomainHasItsOwnNames() throws Exception {
    var state = detected(always(), NONE, TUNNEL[0]).state();
    state = detected(always(), state, TUNNEL[1].replace("10.0.0.1", "10.0.0.2")).state();

    var british =
        detected(
            always(),
            state,
            line("10.0.0.1", 1, "a.one.co.uk", "NOERROR"),
            line("10.0.0.1", 1, "a.two.co.uk", "NOERROR"),
            line("10.0.0.1", 1, "a.three.co.uk", "NOERROR"),
            TUNNEL[2]);

    assertThat(british.outputs()).isEmpty();
    assertThat(keys(british.state(), "names").size()).isEqualTo(5);
  }

  @Test
  void theNextDetectorsReceiveTheNewestLinesAsAList() throws Exception {
    var result = detected(always(), NONE, TUNNEL[0], TUNNEL[1], TUNNEL[2]);

    assertThat(text(result.outputs().get(1).value()))
        .endsWith("\"data\":[[" + String.join(",", TUNNEL[0], TUNNEL[1], TUNNEL[2]) + "]]}");
  }

  @Test
  void theNumberOfDomainsIsLimited() throws Exception {
    var state = NONE;
    for (int i = 0; i < 40; i++) {
      state = detected(always(), state, line("10.0.0.1", i, "h.d" + i + ".com", "NOERROR")).state();
    }

    assertThat(state.totals().entries()).isEqualTo(16);
    assertThat(state.totals().evictions()).isEqualTo(2 * 40 - 16);
    assertThat(keys(state, "names"))
        .contains("names 10.0.0.1 d39.com")
        .doesNotContain("names 10.0.0.1 d31.com");
  }

  @Test
  void ignoredDomainsAndNamesWithoutSubdomainAreNotChecked() throws Exception {
    var result =
        detected(
            always(),
            NONE,
            line("10.0.0.1", 1, "a.safe.com", "NOERROR"),
            line("10.0.0.1", 1, "safe.com", "NOERROR"),
            line("10.0.0.1", 1, "other.com", "NOERROR"));

    assertThat(keys(result.state(), "names").size()).isZero();
  }

  @Test
  void invalidBatchesAreRejectedAndKeepTheState() throws Exception {
    var before = detected(always(), NONE, TUNNEL[0]).state();

    var result = processor(always()).process(batch("{}"), before);

    assertThat(result.rejectedRecords()).hasSize(1);
    assertThat(keys(result.state(), "names").size()).isEqualTo(1);
  }

  @Test
  void aSlowTunnelIsFoundInAnyOrderOfItsLines() throws Exception {
    for (int seed = 0; seed < 20; seed++) {
      assertThat(findingsInRandomOrder(20, seed)).as("seed %d", seed).isPositive();
      assertThat(findingsInRandomOrder(30, seed)).as("too slow, seed %d", seed).isZero();
    }
  }

  /** Sends the names of 15 minutes one by one. */
  private static int findingsInRandomOrder(int secondsApart, int seed) throws Exception {
    var lines = new ArrayList<String>();
    for (int second = 0; second < 900; second += secondsApart) {
      lines.add(TestBatchJson.objects("b", name(second, "t.evil-tools.com")));
    }
    Collections.shuffle(lines, new Random(seed));
    return processor(builtIn()).process(batch(lines.toArray(String[]::new)), NONE).outputs().size();
  }

  @Test
  void oneLineFromTheFutureErasesNothing() throws Exception {
    var lines = Arrays.copyOf(TUNNEL, 16);
    lines[8] = lines[8].replace("2025-", "2095-");

    assertThat(detected(builtIn(), NONE, lines).outputs().get(0).text())
        .contains("\"name_count\":15");
  }

  @Test
  void aFullStoreKeepsTheSuspiciousClient() throws Exception {
    var state = detected(builtIn(), NONE, Arrays.copyOf(TUNNEL, 12)).state();
    for (int i = 20; i < 70; i++) {
      state = detected(builtIn(), state, name(i, "other" + i + ".com")).state();
    }

    assertThat(state.totals().evictions()).isPositive();
    assertThat(detected(builtIn(), state, TUNNEL[70], TUNNEL[71]).outputs()).isNotEmpty();
  }

  @Test
  void hugeLinesDoNotMakeTheStateTooLargeForKafka() throws Exception {
    var lines = Arrays.stream(TUNNEL, 0, 16).map(line -> line.replace("C1", "C".repeat(200_000)));

    var result = detected(builtIn(), NONE, lines.toArray(String[]::new));

    assertThat(result.outputs()).hasSize(2);
    assertThat(result.state().totals().bytes()).isLessThan(10_000);
  }

  private static List<String> keys(StateSnapshot state, String prefix) {
    var keys = new ArrayList<String>();
    state.open().forEach(prefix.getBytes(UTF_8), (key, value) -> keys.add(text(key)));
    return keys;
  }

  private static String name(int number, String domain) {
    var data = new StringBuilder();
    for (int i = 0; data.length() < 60; i++) {
      data.append(Integer.toString((number + 7) * (i + 11) * 7_919 & 0xfffff, 36));
    }
    return line("10.0.0.1", number, data.substring(0, 60) + "." + domain, "NOERROR");
  }

  private static Result<StateSnapshot> detected(
      TunnelScorer scorer, StateSnapshot before, String... lines) throws Exception {
    return processor(scorer).process(batch(TestBatchJson.objects("b", lines)), before);
  }

  private static TunnelDetectorProcessor processor(TunnelScorer scorer) {
    var outputs =
        new DetectorOutputWriter(
            "domainator",
            new OutputLimits(900_000, 10_000),
            List.of("alerts"),
            List.of("next"),
            List.of());
    return new TunnelDetectorProcessor(
        scorer,
        new DetectorSettings(
            0.5,
            DetectorSettings.DEFAULT_LATENESS,
            DomainSet.of(List.of()),
            DomainSet.of(Set.of("safe.com", "mcafee.com")),
            StateLimit.ofEntries(16)),
        outputs);
  }

  private static TunnelScorer builtIn() {
    return new TunnelScorer.EncodedCharacters(NameModel.load());
  }

  private static TunnelScorer always() {
    return new TunnelScorer.Similarities(new AlwaysMalicious());
  }

  private static final class AlwaysMalicious implements BinaryClassifier {

    @Override
    public double probability(double[] features) {
      assertThat(features).hasSize(7);
      return 1;
    }

    @Override
    public String checksum() {
      return "abc";
    }
  }
}
