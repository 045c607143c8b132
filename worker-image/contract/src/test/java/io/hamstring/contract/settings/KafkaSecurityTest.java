package io.hamstring.contract.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.contract.settings.KafkaSecurity.ClientCredentials;
import io.hamstring.contract.settings.KafkaSecurity.Mechanism;
import io.hamstring.contract.settings.KafkaSecurity.Transport;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaSecurityTest {

  private static final Map<String, String> FILES =
      Map.of("ca", "CA\n", "ca2", "CA2\n", "crt", "CRT\n", "key", "KEY\n", "pw", "s3cret\n");

  @Test
  void withoutSecurityThereAreNoSettings() {
    assertThat(KafkaSecurity.NONE.clientSettings(FILES::get)).isEmpty();
  }

  @Test
  void withoutFilesTheAuthoritiesOfJavaAreTrusted() {
    var security = new KafkaSecurity(Transport.TLS, List.of(), ClientCredentials.NONE);

    assertThat(security.clientSettings(FILES::get)).isEqualTo(Map.of("security.protocol", "SSL"));
  }

  @Test
  void trustsAllCertificateFiles() {
    var security = new KafkaSecurity(Transport.TLS, List.of("ca", "ca2"), ClientCredentials.NONE);

    assertThat(security.clientSettings(FILES::get))
        .containsEntry("ssl.truststore.type", "PEM")
        .containsEntry("ssl.truststore.certificates", "CA\nCA2");
  }

  @Test
  void clientCertificatesAreSetWithTheirKey() {
    var security =
        new KafkaSecurity(
            Transport.TLS, List.of("ca"), ClientCredentials.certificate("crt", "key"));

    assertThat(security.clientSettings(FILES::get))
        .containsEntry("security.protocol", "SSL")
        .containsEntry("ssl.keystore.type", "PEM")
        .containsEntry("ssl.keystore.certificate.chain", "CRT")
        .containsEntry("ssl.keystore.key", "KEY");
  }

  @ParameterizedTest
  @CsvSource({
    "PLAIN, PLAINTEXT, SASL_PLAINTEXT, PLAIN",
    "PLAIN, TLS, SASL_SSL, PLAIN",
    "SCRAM_SHA_256, TLS, SASL_SSL, SCRAM-SHA-256",
    "SCRAM_SHA_512, PLAINTEXT, SASL_PLAINTEXT, SCRAM-SHA-512"
  })
  void passwordsAreSetForTheirMechanism(
      Mechanism mechanism, Transport transport, String protocol, String kafkasName) {
    var security =
        new KafkaSecurity(transport, List.of(), ClientCredentials.password(mechanism, "dns", "pw"));

    var settings = security.clientSettings(FILES::get);

    assertThat(settings)
        .containsEntry("security.protocol", protocol)
        .containsEntry("sasl.mechanism", kafkasName);
    assertThat(settings.get("sasl.jaas.config"))
        .endsWith("LoginModule required username=\"dns\" password=\"s3cret\";");
  }

  /** A special character must not end the quoted text or the line. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          a"b;c  | a\\"b;c
          a\\b   | a\\\\b
          a'b=c  | a'b=c
          """)
  void specialCharactersInPasswordsAreEscaped(String password, String quoted) {
    var security =
        new KafkaSecurity(
            Transport.PLAINTEXT,
            List.of(),
            ClientCredentials.password(Mechanism.PLAIN, "dns", "pw"));

    assertThat(security.clientSettings(file -> password).get("sasl.jaas.config"))
        .endsWith("password=\"" + quoted + "\";");
  }

  @Test
  void theLineBreakAfterThePasswordIsIgnored() {
    var security =
        new KafkaSecurity(
            Transport.PLAINTEXT,
            List.of(),
            ClientCredentials.password(Mechanism.PLAIN, "dns", "pw"));

    assertThat(security.clientSettings(file -> "a\nb\r\n").get("sasl.jaas.config"))
        .endsWith("password=\"a\\nb\";");
  }

  @Test
  void everySettingThatItSetsIsReserved() {
    var made = new HashSet<String>();
    for (var clientCredentials :
        List.of(
            ClientCredentials.certificate("crt", "key"),
            ClientCredentials.password(Mechanism.SCRAM_SHA_512, "a", "pw"))) {
      made.addAll(
          new KafkaSecurity(Transport.TLS, List.of("ca"), clientCredentials)
              .clientSettings(FILES::get)
              .keySet());
    }

    assertThat(KafkaSecurity.RESERVED_CLIENT_SETTINGS).containsAll(made);
  }

  @Test
  void clientCertificatesNeedTls() {
    assertThatThrownBy(
            () ->
                new KafkaSecurity(
                    Transport.PLAINTEXT, List.of(), ClientCredentials.certificate("c", "k")))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void toStringContainsNoSecrets() {
    var security =
        new KafkaSecurity(
            Transport.TLS, List.of("ca"), ClientCredentials.password(Mechanism.PLAIN, "dns", "pw"));

    security.clientSettings(FILES::get);

    assertThat(security.toString()).contains("dns", "pw").doesNotContain("s3cret");
  }
}
