package io.hamstring.cli.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/**
 * Validates values that would make a careless pattern rescan its input or overflow the stack. The
 * operator runs the same checks for all pipelines.
 */
class LongValuesTest {

  private static final int LENGTH = 500_000;

  /** A linear check takes a fraction of a second, and a quadratic one takes minutes. */
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private static final String PIPELINE =
      """
      apiVersion: hamstring.io/v1alpha1
      kind: HamstringPipeline
      metadata: {name: orders, annotations: {%s}}
      spec:
        kafka: {bootstrapServers: %s}
        stages: [{name: a, inputs: {topics: [in]}, %s}]
      """;

  private static final String JAVA_STAGE = "type: custom, processor: {className: a.B}";

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          type: sql, config: {url: 'jdbc:h2:a', statement: 'SELECT ~ :cents'}                | "/* " | unknown parameter :cents
          type: sql, config: {url: 'jdbc:h2://~/?password=a', statement: 'SELECT 1'}         | :     | must not contain a password
          type: collector, config: {requiredLogInformation: [[a, RegEx, '~'], [b]]}          | a     | must be a list
          type: custom, processor: {className: '~B'}                                         | a.    | className
          type: logserver, template: {resources: {limits: {memory: '~'}}}                    | 1     | use a quantity
          type: custom, processor: {container: {image: a, resources: {limits: {cpu: '~x'}}}} | 1     | limits.cpu
          type: custom, processor: {container: {image: a, resources: {limits: {cpu: '~'}}}}  | 1     | limits.cpu
          """)
  void aStageIsChecked(String stage, String unit, String finding) {
    var pipeline = PIPELINE.formatted("", "kafka:9092", stage);

    assertThat(findings(pipeline, unit)).contains(finding);
  }

  @ParameterizedTest(name = "{0} {1}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          hamstring.io/trust-version: 'a~b' | a:1                                               | " "    | trust-version
          ""                                | '~a:1'                                            | "a:1," | bootstrapServers
          ""                                | a:1, consumerConfig: {ssl.cipher.suites: 'a~b'}   | " "    | whitespace characters
          """)
  void thePipelineIsChecked(String annotation, String kafka, String unit, String finding) {
    var pipeline = PIPELINE.formatted(annotation, kafka, JAVA_STAGE);

    assertThat(findings(pipeline, unit)).contains(finding);
  }

  /** Validates the pipeline with many repetitions of {@code unit} in place of the tilde. */
  private static String findings(String pipeline, String unit) {
    var text = pipeline.replace("~", unit.repeat(LENGTH / unit.length()));
    var out = new ByteArrayOutputStream();
    var command =
        new ValidateCommand(
            new ByteArrayInputStream(text.getBytes(UTF_8)), new PrintStream(out, true, UTF_8));
    assertTimeoutPreemptively(LIMIT, () -> new CommandLine(command).execute("-"));
    return out.toString(UTF_8).replace(unit.repeat(100), "");
  }
}
