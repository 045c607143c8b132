package io.hamstring.cli.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** What {@code validate} says about a file with a Secret. */
class ConfigObjectTest {

  private static final String FILE =
      """
      apiVersion: v1
      kind: Secret
      metadata: {name: login}
      stringData: {password: hunter-2}
      ---
      apiVersion: hamstring.io/v1alpha1
      kind: HamstringPipeline
      metadata: {name: p, namespace: shop}
      spec:
        kafka:
          bootstrapServers: kafka:9092
          authentication: {type: scram-sha-512, username: u, passwordSecret: {name: login, key: password}}
        stages: [{name: a, type: alerter, inputs: {topics: [in]}}]
      """;

  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          stringData: | data:       | :4: Secret 'login', data.password: is not Base64; write plain text below stringData
          stringData: | stringdata: | :4: Secret 'login', stringdata: is unknown
          hunter-2    | 1234        | :4: Secret 'login', stringData.password: must be a string
          hunter-2    | hunter: 2: 3| is not valid YAML: line 4:
          hunter-2    | *hunter-2   | line 4: put a value that begins with * or ! in quotes
          hunter-2    | !hunter-2 a | line 4: put a value that begins with * or ! in quotes
          kind: Secret| kind: secret| :2: Secret 'login', kind: must be Secret
          {password:  | {pass:      | :12: spec.kafka.authentication.passwordSecret: refers to key 'password', which Secret 'login' does not have (it has: pass)
          """)
  void aMistakeIsReportedWithoutTheValue(String right, String wrong, String message) {
    assertThat(validate(FILE.replace(right, wrong))).isOne();
    assertThat(printed.toString(UTF_8)).contains(message).doesNotContain("hunter", "1234");
  }

  @Test
  void aSecretMayAlsoBeInTheClusterOrEncrypted() {
    assertThat(validate(FILE)).isZero();
    assertThat(validate(FILE.replace("{name: login}", "{name: other}"))).isZero();
    assertThat(validate(FILE.replace("stringData:", "sops: {}\ndata:"))).isZero();
  }

  private int validate(String file) {
    var in = new ByteArrayInputStream(file.getBytes(UTF_8));
    return new CommandLine(new ValidateCommand(in, new PrintStream(printed, true, UTF_8)))
        .execute("-");
  }
}
