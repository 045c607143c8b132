package io.hamstring.cli.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The output of {@code hamstring validate} ends up in CI logs, so it never repeats a password. */
class UrlPasswordTest {

  /** Each value between angle brackets is replaced by a URL in turn. */
  private static final String PIPELINE =
      """
      apiVersion: hamstring.io/v1alpha1
      kind: HamstringPipeline
      metadata: {name: orders, labels: {team: <shop>}}
      spec:
        kafka:
          bootstrapServers: <kafka:9092>
          groupProtocol: <classic>
          producerConfig: {linger.ms: <5>}
          authentication:
            type: oauthbearer
            tokenEndpointUrl: <https://login/token>
            clientId: a
            clientSecret: {name: <a>, key: a}
        schemaRegistry: {url: <https://registry>}
        monitoring: {clickhouse: {url: <http://clickhouse:8123>}}
        stages:
          - name: a
            type: sql
            inputs: {topics: [<in>]}
            config: {url: <jdbc:postgresql://db/shop>, statement: 'DELETE FROM t'}
          - name: b
            type: alerter
            inputs: {topics: [more]}
            config:
              webhook: {url: <https://hook>, proxy: <http://proxy:3128>, format: <slack>}
      """;

  private static final Pattern VALUE = Pattern.compile("<([^>]+)>");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://ada:hunter2@host",
        "https://ada@example.org:hunter2/+@#?hunter2@host:8081/path",
        "https://ada:hunter2 hunter2@host",
        "http://host:8123/?user=ada&password=hunter2"
      })
  void noFieldEchoesThePassword(String url) {
    var pipelines =
        VALUE
            .matcher(PIPELINE)
            .results()
            .map(
                value ->
                    PIPELINE.substring(0, value.start())
                        + "'%s'".formatted(url)
                        + PIPELINE.substring(value.end()))
            .collect(Collectors.joining("---\n"));

    assertThat(validate(pipelines))
        .contains("spec.schemaRegistry.url: is \"http", "***", "without credentials")
        .doesNotContain("hunter2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "url: 'ada:hunter2@registry'",
        "url:https://ada:hunter2@registry",
        "url: \"https://ada:hunter2@registry",
        "url: [https://ada:hunter2@registry",
        "url: https://ada:hunter2@registry: 8081"
      })
  void aTypingErrorDoesNotEchoThePassword(String line) {
    assertThat(validate(PIPELINE.replace("url: <https://registry>", line)))
        .contains("standard input")
        .doesNotContain("hunter2");
  }

  @Test
  void aUrlWithoutAPasswordIsQuotedUnchanged() {
    assertThat(validate(PIPELINE)).contains("is valid");
    assertThat(validate(PIPELINE.replace("<https://registry>", "'https://registry:8081/?to=a@b'")))
        .contains("is \"https://registry:8081/?to=a@b\"");
  }

  private static String validate(String pipelines) {
    var text = VALUE.matcher(pipelines).replaceAll("'$1'");
    var out = new ByteArrayOutputStream();
    new CommandLine(
            new ValidateCommand(
                new ByteArrayInputStream(text.getBytes(UTF_8)), new PrintStream(out, true, UTF_8)))
        .execute("-");
    return out.toString(UTF_8);
  }
}
