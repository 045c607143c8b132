package io.hamstring.operator.spec;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which client gets a security setting, and the warning if one that needs it does not. */
class SecuritySettingsCheckTest {

  private static final String OAUTH =
      "authentication: {type: oauthbearer, tokenEndpointUrl: 'https://login/token', clientId: a,"
          + " clientSecret: {name: a, key: a}}";

  private static final String SCRAM =
      "authentication: {type: scram-sha-512, username: a, passwordSecret: {name: a, key: a}}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          OAUTH, consumerConfig: {sasl.oauthbearer.header.urlencode: true}      | is missing from spec.kafka.producerConfig
          OAUTH, producerConfig: {sasl.oauthbearer.sub.claim.name: azp}         | is missing from spec.kafka.consumerConfig
          tls: {}, producerConfig: {ssl.endpoint.identification.algorithm: ''}  | is missing from spec.kafka.consumerConfig
          OAUTH, BOTH: {sasl.oauthbearer.jwt.retriever.class: org.example.Own}  | spec.kafka.admin.authentication
          BOTH: {security.protocol: SSL}                                        | use spec.kafka.tls
          """)
  void aClientThatLacksASettingIsNamed(String kafka, String warning) {
    assertThat(resolve(kafka).warnings()).singleElement().asString().contains(warning);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          OAUTH, BOTH: {sasl.oauthbearer.header.urlencode: true}
          OAUTH, consumerConfig: {sasl.oauthbearer.header.urlencode: false}
          OAUTH, consumerConfig: {sasl.login.read.timeout.ms: 1, sasl.login.refresh.window.factor: 0.5}
          OAUTH, consumerConfig: {ssl.protocol: TLSv1.2, fetch.min.bytes: 10}
          OAUTH, admin: {SCRAM}, BOTH: {sasl.oauthbearer.jwt.retriever.class: org.example.Own}
          SCRAM, consumerConfig: {sasl.oauthbearer.header.urlencode: true}
          consumerConfig: {security.protocol: PLAINTEXT}
          consumerConfig: {security.protocol: plaintext}
          """)
  void aHarmlessDifferenceHasNoWarning(String kafka) {
    assertThat(resolve(kafka).warnings()).isEmpty();
  }

  @Test
  void theOperatorInheritsTheEncodingOfASharedLoginButNoClassFileOrUrl() {
    var settings =
        """
        , BOTH: {ssl.protocol: TLSv1.2, sasl.oauthbearer.header.urlencode: true,
          sasl.oauthbearer.sub.claim.name: azp, sasl.oauthbearer.scope.claim.name: scp,
          sasl.oauthbearer.jwt.retriever.class: org.example.Own,
          sasl.oauthbearer.assertion.file: /run/a,
          sasl.oauthbearer.jwks.endpoint.url: 'https://login/keys'}\
        """;

    assertThat(resolve("OAUTH" + settings).pipeline().orElseThrow().access().operatorClient())
        .containsOnlyKeys(
            "ssl.protocol",
            "sasl.oauthbearer.header.urlencode",
            "sasl.oauthbearer.sub.claim.name",
            "sasl.oauthbearer.scope.claim.name");
    assertThat(
            resolve("OAUTH, admin: {OAUTH}" + settings)
                .pipeline()
                .orElseThrow()
                .access()
                .operatorClient())
        .containsOnlyKeys("ssl.protocol");
  }

  private static SpecResolution resolve(String kafka) {
    var fields =
        kafka
            .replaceFirst("(?s)BOTH: (.*)", "consumerConfig: $1, producerConfig: $1")
            .replace("OAUTH", OAUTH)
            .replace("SCRAM", SCRAM);
    var resolution = TestSpecs.with("/kafka", "{bootstrapServers: 'kafka:9092', " + fields + "}");
    assertThat(resolution.problems()).isEmpty();
    return resolution;
  }
}
