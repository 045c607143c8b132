package io.hamstring.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.SettingProblem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UrlPasswordsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cannot reach https://ada:pw@host:8081/a; retry | cannot reach https://***@host:8081/a; retry
          redis://:p/w@#@cache and amqp://a:b@queue      | redis://***@cache and amqp://***@queue
          https://ada:1234@host                          | https://***@host
          https://ada:2024#Spring@host                   | https://***@host
          https://ada:7;x@host or https://ada:7,x?@host  | https://***@host or https://***@host
          https://ada:12?x@host or https://ada:1:)x@host | https://***@host or https://***@host
          is "https://ada:it's a \\"pw\\"; ok@host", but     | is "https://***@host", but
          https://t0ken@host                             | https://***@host
          was "ada:pw@host"                              | was "***@host"
          jdbc:postgresql://db/a?sslpassword=pw&ssl=true | jdbc:postgresql://db/a?sslpassword=***&ssl=true
          jdbc:sqlserver://db;Password=pw;user=a         | jdbc:sqlserver://db;Password=***;user=a
          """)
  void credentialsAreHidden(String text, String expected) {
    assertThat(UrlPasswords.hide(text)).isEqualTo(expected);
    assertThat(UrlPasswords.hide(expected)).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://host:8080/users/ada@example.org",
        "http://[::1]:8080/?to=ada@example.org",
        "from http://host:8080: record orders-0@17 failed",
        "cannot reach http://host:8080. Record orders-0@17 failed",
        "no response (from http://host:8080), so orders-0@17 failed",
        "http://host:8080?to=ada@example.org",
        "jdbc:sqlserver://db:1433;user=ada@corp",
        "from SSL://a:9093,b:9093: record orders-0@17 failed",
        "is \"http://host:8080\", but \"ada@example.org\" is not",
        "from http://host: record orders-0@17 failed",
        "image 'registry:5000/stage@sha256:0a' and 'stage:1.0@sha256:0a'",
        "set the annotation to 'totals@2024-01-01T10:00:00Z'"
      })
  void otherTextsAreUnchanged(String text) {
    assertThat(UrlPasswords.hide(text)).isEqualTo(text);
  }

  @Test
  void aWorkerDoesNotEchoAPasswordInItsSettings() {
    assertThat(new SettingProblem("a", "was 'https://ada:pw@host'").message())
        .isEqualTo("a: was 'https://***@host'");
  }
}
