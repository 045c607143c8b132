package io.hamstring.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.spec.TestSpecs;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConvertConfigCommandTest {

  private static final Path SHIPPED =
      Path.of("src/test/resources/io/hamstring/operator/convert/shipped.yaml");

  private static final Path INPUTS =
      Path.of("../worker-image/dns-stages/src/test/resources/dns-inputs-2");

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private InputStream in = InputStream.nullInputStream();

  @Test
  void atMostTenLinesAreDecisionsUnlessVerbose(@TempDir Path folder) throws IOException {
    var text =
        Files.readString(SHIPPED)
            .replace("prefilter_name: domainator_filter", "prefilter_name: dga_filter")
            .replace("plugins: []", "plugins: [{name: mail}]")
            .replace("pipeline-prefilter_to_inspector", "mine");
    var file = Files.writeString(folder.resolve("config.yaml"), text).toString();

    assertThat(run("convert", file)).isZero();
    assertThat(TestSpecs.tree(out.toString(UTF_8)).at("/spec/stages")).hasSize(8);
    assertThat(lines()).hasSize(10).last().isEqualTo("- 2 more items to review: use --verbose.");

    assertThat(run("convert", "--verbose", file)).isZero();
    assertThat(lines())
        .hasSizeGreaterThan(30)
        .contains("pipeline.zeek: ignored because it has no equivalent");
  }

  @Test
  void anUnusableFileIsReportedInOneSentence(@TempDir Path folder) throws IOException {
    var file = Files.writeString(folder.resolve("config.yaml"), "a: [").toString();

    assertThat(run("convert", file)).isEqualTo(66);
    assertThat(lines().get(0)).startsWith(file + " is not valid YAML: line 1");
    assertThat(run("convert", file + "x")).isEqualTo(66);
    assertThat(lines()).containsExactly(file + "x does not exist");
  }

  @Test
  void aFileInUtf16IsConverted() {
    assertThat(run("convert", INPUTS.resolve("config-encoding.yaml").toString())).isZero();
    assertThat(out.toString(UTF_8)).contains("name: first-filter");
  }

  @Test
  void aMistypedNameIsReportedFirst() {
    assertThat(run("convert", INPUTS.resolve("config-typo.yaml").toString())).isZero();

    assertThat(lines())
        .startsWith(
            "- pipeline.log_filtering[0].collector_name: no collector is named frist_collector;"
                + " the file has first_collector, tunnel_collector.",
            "- Not converted: first_filter, first_inspector, RF_detector. These stages receive no records. Correct"
                + " their inputs, and convert again.")
        .noneMatch(line -> line.contains("Python") && line.contains("first_"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          prefilter_name: dga_filter    | prefilter_name: dga_collector | 0  | no prefilter is named dga_collector
          prefilter_name: dga_filter    | prefilter: dga_filter         | 0  | [0].prefilter_name: is missing
          inspector_name: dga_inspector | inspector_name: dga           | 0  | no inspector is named dga;
          [domainator_attributor_b      | [attributor_b                 | 0  | no detector is named attributor_behaviour
          'collector_name: '            | collector_name: my_           | 66 | no collector is named my_dga_collector
          {name: dga_filter             | {name: dga_collector          | 66 | two stages are named dga_collector
          DGADetector                   | DGADetecter                   | 0  | DGADetecter is unknown; did you mean DGADetector?
          check_dga_relevance           | check_dga_relevanse           | 0  | check_dga_relevanse is unknown; use
          ' threshold:'                 | ' treshold:'                  | 0  | [0].treshold: ignored; did you mean threshold?
          batch_size                    | batch_szie                    | 0  | did you mean batch_size?
          """)
  void eachKindOfMistypedNameIsReported(String right, String wrong, int code, String message)
      throws IOException {
    in = new ByteArrayInputStream(Files.readString(SHIPPED).replace(right, wrong).getBytes(UTF_8));

    assertThat(run("convert", "-")).isEqualTo(code);
    assertThat(err.toString(UTF_8)).contains(message);
  }

  @ParameterizedTest
  @CsvSource({"My_DNS, security, name 'My_DNS'", "dns, a.b, namespace 'a.b'"})
  void anInvalidNameIsRefused(String name, String namespace, String message) {
    assertThat(run("convert", SHIPPED.toString(), name, namespace)).isEqualTo(64);
    assertThat(lines()).singleElement().asString().contains(message, "lower-case");
    assertThat(out.size()).isZero();
  }

  @Test
  void aliasesThatMultiplyTheFileAreRefusedInOneLine() {
    assertThat(run("convert", INPUTS.resolve("config-alias.yaml").toString())).isEqualTo(66);
    assertThat(lines()).singleElement().asString().contains("is too large", "use fewer aliases");
  }

  /** The commands are in docs/convert.md. */
  @Test
  void theCommandsForMovingFromHamstringWork() throws IOException {
    var page = Files.readString(Path.of("docs/convert.md"));
    in = Files.newInputStream(SHIPPED);

    assertThat(run(found("(convert - .+) < config.yaml > pipeline.yaml", page).group(1).split(" ")))
        .isZero();
    var replacement = found("sed 's/(.+)/(.+)/' pipeline.yaml > moving.yaml", page);
    var moving = out.toString(UTF_8).replaceAll(replacement.group(1), replacement.group(2));

    var namespace = TestSpecs.tree(moving).at("/metadata/namespace").asText();
    assertThat(page).contains("kubectl create namespace " + namespace + "\n");
    assertThat(TestSpecs.tree(moving).at("/spec/stages"))
        .isNotEmpty()
        .allSatisfy(stage -> assertThat(stage.get("replicas").asText()).isEqualTo("0"));
  }

  private static MatchResult found(String regex, String text) {
    var matcher = Pattern.compile(regex).matcher(text);
    assertThat(matcher.find()).as(regex).isTrue();
    return matcher.toMatchResult();
  }

  private int run(String... arguments) {
    out.reset();
    err.reset();
    return ConvertConfigCommand.run(
        arguments, in, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
  }

  private List<String> lines() {
    return err.toString(UTF_8).lines().toList();
  }
}
