package io.hamstring.dns.detector;

import static io.hamstring.dns.TestLogLines.line;
import static io.hamstring.support.TestRecords.batch;
import static io.hamstring.support.TestRecords.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.dns.TestBatchJson;
import io.hamstring.dns.format.OutputLimits;
import io.hamstring.dns.state.BoundedStore;
import io.hamstring.dns.state.StateLimit;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.RecordWithoutOutput;
import io.hamstring.stage.RejectedRecord;
import io.hamstring.stage.Result;
import io.hamstring.stage.StateSnapshot;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DgaDetectorProcessorTest {

  private static final OutputLimits LIMITS = new OutputLimits(900_000, 10_000);
  private static final StateSnapshot NONE = StateSnapshot.EMPTY;
  private static final StateLimit LIMIT = StateLimit.ofBytes(StateLimit.DEFAULT_BYTES);

  @Test
  void anAlertHasHamstringsFormatAndAFinding() throws Exception {
    var alert = detected(List.of("a"), List.of(), NONE, bad(1), bad(2), good("good.com"));

    assertThat(alert.outputs()).hasSize(1);
    assertThat(text(alert.outputs().get(0).key())).isEqualTo("10.0.0.1");
    assertThat(text(alert.outputs().get(0).value()))
        .isEqualTo(
            "{\"overall_score\":0.712188,\"result\":["
                + "{\"probability\":0.712188,\"name\":\"RF-dga_detector\",\"sha256\":\"abc\","
                + "\"request_count\":1,\"domain_names\":[\"bad1.com\"],\"logline_ids\":[\"l\"],"
                + "\"server_message_ids\":[\"m\"]},"
                + "{\"probability\":0.712188,\"name\":\"RF-dga_detector\",\"sha256\":\"abc\","
                + "\"request_count\":1,\"domain_names\":[\"bad2.com\"],\"logline_ids\":[\"l\"],"
                + "\"server_message_ids\":[\"m\"]}],\"src_ip\":\"10.0.0.1\","
                + "\"alert_timestamp\":\"2025-06-01T12:00:00.100000\","
                + "\"suspicious_batch_id\":\"b\",\"detector_name\":\"RF-dga_detector\","
                + "\"finding\":{\"kind\":\"generated_domains\",\"score\":0.712188,"
                + "\"domains\":[\"bad1.com\",\"bad2.com\"],\"names\":[\"bad1.com\",\"bad2.com\"],"
                + "\"domain_count\":2,\"name_count\":2,\"name_length\":8,"
                + "\"first_query\":\"2025-06-01T12:00:01Z\","
                + "\"last_query\":\"2025-06-01T12:00:02Z\",\"uids\":[\"C1\"]}}");
  }

  @Test
  void alertersReceiveTheAlertAndDetectorsTheLinesWithMissingNames() throws Exception {
    var result =
        detected(List.of("a1", "a2"), List.of("d1", "d2"), NONE, good("x.com"), bad(1), bad(2));

    assertThat(result.outputs())
        .extracting(OutputRecord::topic)
        .containsExactly("a1", "a2", "d1", "d2");
    assertThat(result.outputs()).extracting(OutputRecord::ordinal).containsExactly(0, 1, 2, 3);
    assertThat(text(result.outputs().get(2).value()))
        .endsWith("\"data\":[" + bad(1) + "," + bad(2) + "]}");
  }

  @Test
  void missingNamesOfEarlierBatchesCountForFiveMinutes() throws Exception {
    var before = detected(List.of("a"), List.of(), NONE, bad(1));

    assertThat(before.outputs()).isEmpty();
    assertThat(detected(List.of("a"), List.of(), before.state(), bad(300)).outputs()).hasSize(1);
    assertThat(detected(List.of("a"), List.of(), before.state(), bad(302)).outputs()).isEmpty();
  }

  /** After an outage, batches are longer. */
  @Test
  void aBatchCanBeLongerThanFiveMinutes() throws Exception {
    var later = named(600, "good.com").replace("NXDOMAIN", "NOERROR");

    assertThat(detected(List.of("a"), List.of(), NONE, bad(1), bad(2), later).outputs())
        .singleElement()
        .satisfies(alert -> assertThat(text(alert.value())).contains("bad1.com", "bad2.com"));
  }

  @Test
  void namesOfLaterLinesDoNotCountForOldLines() throws Exception {
    var later = detected(List.of("a"), List.of(), NONE, bad(1_000)).state();

    assertThat(detected(List.of("a"), List.of(), later, bad(1)).outputs()).isEmpty();
  }

  /** The collector sends the lines of the previous batch again. */
  @Test
  void repeatedLinesAddNoEvidence() throws Exception {
    var before = detected(List.of("a"), List.of(), NONE, bad(1), bad(1)).state();

    assertThat(detected(List.of("a"), List.of(), before, bad(1)).outputs()).isEmpty();
  }

  @Test
  void unansweredAndFailedQueriesCountLess() throws Exception {
    var two =
        new String[] {bad(1).replace("NXDOMAIN", "SERVFAIL"), bad(2).replace("NXDOMAIN", "-")};
    var three = Arrays.copyOf(two, 3);
    three[2] = bad(3).replace("NXDOMAIN", "SERVFAIL");

    assertThat(detected(List.of("a"), List.of(), NONE, two).outputs()).isEmpty();
    assertThat(detected(List.of("a"), List.of(), NONE, three).outputs()).hasSize(1);
  }

  /** If well-known sites fail too, the names that failed probably exist. */
  @Test
  void failedNamesThatLookChosenCountOnlyIfOtherSitesWork() throws Exception {
    var failing =
        IntStream.range(0, 60)
            .mapToObj(i -> named(1, "word" + i + ".com").replace("NXDOMAIN", "SERVFAIL"))
            .collect(Collectors.toList());
    failing.add(1, good("google.com"));
    var lines = failing.toArray(String[]::new);
    failing.set(1, good("google.com").replace("NOERROR", "SERVFAIL"));
    var outage = failing.toArray(String[]::new);

    assertThat(detected(List.of("a"), List.of(), NONE, lines).outputs()).hasSize(1);
    assertThat(detected(List.of("a"), List.of(), NONE, outage).outputs()).isEmpty();
  }

  @Test
  void namesThatExistOrAreNoAddressesDoNotCount() throws Exception {
    var lines =
        IntStream.range(0, 60)
            .mapToObj(
                i ->
                    i % 3 == 0
                        ? bad(i).replace("NXDOMAIN", "NOERROR")
                        : i % 3 == 1
                            ? bad(i).replace("\"A\"", "\"MX\"")
                            : bad(i).replace("NXDOMAIN", "REFUSED"))
            .toArray(String[]::new);

    var result = detected(List.of("a"), List.of(), NONE, lines);

    assertThat(result.outputs()).isEmpty();
    assertThat(result.recordsWithoutOutput())
        .extracting(RecordWithoutOutput::rule)
        .containsExactly("below threshold");
    assertThat(result.state().totals().bytes()).isZero();
  }

  @Test
  void theNamesOfAClientAreLimited() throws Exception {
    var lines = IntStream.range(0, 250).mapToObj(i -> bad(i)).toArray(String[]::new);

    var state = detected(List.of("a"), List.of(), NONE, lines).state();

    assertThat(
            new BoundedStore(state.open(), LIMIT)
                .get(
                    "missing 10.0.0.1",
                    in -> MissingDomains.read(in, DetectorSettings.DEFAULT_LATENESS))
                .orElseThrow()
                .domains())
        .hasSize(MissingDomains.MAX_DOMAINS);
    assertThat(state.totals().bytes()).as("bytes").isLessThan(50_000);
  }

  /** HAMSTRING writes a single record, which exceeds Kafka's limit of 1 MiB. */
  @Test
  void largeAlertsAreSplitBelowKafkasLimit() throws Exception {
    var lines = new String[10_000];
    Arrays.fill(lines, bad(1));
    lines[0] = bad(2);

    var outputs = detected(List.of("a"), List.of("d"), NONE, lines).outputs();

    assertThat(outputs).hasSizeGreaterThan(4).allMatch(output -> output.value().length <= 901_000);
  }

  @Test
  void invalidBatchesAreRejectedWithoutAffectingOthers() throws Exception {
    var outputs = new DetectorOutputWriter("d", LIMITS, List.of("a"), List.of(), List.of());

    var result =
        new DgaDetectorProcessor(
                new FixedScorer(), NameModel.load(), DetectorSettings.defaults(LIMIT), outputs)
            .process(batch("{}", TestBatchJson.objects("b", bad(1), bad(2))), NONE);

    assertThat(result.rejectedRecords())
        .extracting(RejectedRecord::reason)
        .containsExactly("invalid batch: batch_tree_row_id must be a text");
    assertThat(result.outputs()).hasSize(1);
  }

  private static String bad(int second) {
    return named(second, "bad" + second + ".com");
  }

  private static String good(String name) {
    return named(1, name).replace("NXDOMAIN", "NOERROR");
  }

  private static String named(int second, String name) {
    return line("10.0.0.1", second, name, "NXDOMAIN")
        .replace("}", ",\"logline_id\":\"l\",\"server_message_id\":\"m\"}");
  }

  private static Result<StateSnapshot> detected(
      List<String> alerters, List<String> detectors, StateSnapshot before, String... lines)
      throws Exception {
    var outputs =
        new DetectorOutputWriter("RF-dga_detector", LIMITS, alerters, detectors, List.of());
    return new DgaDetectorProcessor(
            new FixedScorer(), NameModel.load(), DetectorSettings.defaults(LIMIT), outputs)
        .process(batch(TestBatchJson.objects("b", lines)), before);
  }

  private static final class FixedScorer implements NameScorer {

    @Override
    public double logOdds(RegisteredDomain domain) {
      return domain.label().startsWith("bad") ? 2.5 : -3;
    }

    @Override
    public String checksum() {
      return "abc";
    }
  }
}
