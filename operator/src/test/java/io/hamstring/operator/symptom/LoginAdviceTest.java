package io.hamstring.operator.symptom;

import static io.hamstring.operator.symptom.ObservedStage.caughtUp;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.LoginFailures;
import io.hamstring.operator.kafka.AdminErrorClassifier;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The advice for the errors that workers report when they cannot connect or log in. */
class LoginAdviceTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          NOT_AUTHORIZED | SSL handshake failed: SSLHandshakeException: PKIX path building failed        | spec.kafka.tls.trustedCertificates | grant
          NOT_AUTHORIZED | SSL handshake failed: PKIX path validation failed: validity check failed      | renew it                           | trustedCertificates
          NOT_AUTHORIZED | SSL handshake failed: No name matching kafka found                            | spec.kafka.bootstrapServers        | grant
          NOT_AUTHORIZED | SSL handshake failed: Received fatal alert: protocol_version                  | TLS versions                       | authentication
          NOT_AUTHORIZED | Client SASL mechanism 'PLAIN' not enabled in the server                       | that this listener offers          | grant
          NOT_AUTHORIZED | Authentication failed: Invalid username or password                           | correct spec.kafka.authentication  | tls
          NOT_AUTHORIZED | Not authorized to access topics: [certificates]                               | grant the permission               | tls
          TRANSPORT_LOST | cannot get an access token: LoginException: The response code 401             | clientSecret                       | check the brokers
          TRANSPORT_LOST | cannot get an access token: LoginException: PKIX path building failed         | tokenEndpointTrustedCertificates   | check the brokers
          TRANSPORT_LOST | cannot get an access token: LoginException: The response code 503             | tokenEndpointUrl                   | clientSecret
          TRANSPORT_LOST | cannot use the access token: LoginException: sub value must be non-null       | sasl.oauthbearer.sub.claim.name    | check the brokers
          TRANSPORT_LOST | TimeoutException: Timeout expired after 15000ms while awaiting InitProducerId | check the brokers                  | authentication
          TRANSPORT_LOST | no response from https://ada:hunter2@vault                                    | https://***@vault                  | hunter2
          """)
  void theRemedyFollowsTheCause(FailureKind kind, String error, String remedy, String wrong) {
    var stage = new ObservedStage();
    stage.see(
        0,
        caughtUp(
            0,
            Report.of("w-0", 1)
                .recovering(kind, LoginFailures.codeOf(error).orElse(null), 0, error)));

    var verdict =
        stage.verdict(
            kind == FailureKind.NOT_AUTHORIZED
                ? SymptomType.NOT_AUTHORIZED
                : SymptomType.KAFKA_UNREACHABLE);

    assertThat(verdict.reason()).startsWith("Workers");
    assertThat(verdict.message()).contains(remedy).doesNotContain(wrong);
  }

  private static Stream<Arguments> refusalsOfTheOperator() {
    return Stream.of(
        arguments(new ClusterAuthorizationException("needs DESCRIBE"), "grant the permission"),
        arguments(new TopicAuthorizationException(Set.of("invalid_token")), "grant the permission"),
        arguments(new SaslAuthenticationException("Authorization failed"), "its credentials"),
        arguments(new SslAuthenticationException("PKIX path failed"), "trustedCertificates"));
  }

  @ParameterizedTest
  @MethodSource("refusalsOfTheOperator")
  void theOperatorsRemedyFollowsTheTypeOfItsError(Exception error, String remedy) {
    var stage = new ObservedStage();

    stage.see(0, caughtUp(0).cluster(AdminErrorClassifier.connectivityAfter(error)));

    assertThat(stage.verdict(SymptomType.NOT_AUTHORIZED).message()).contains(remedy);
  }
}
