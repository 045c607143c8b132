package io.hamstring.operator.symptom;

import io.hamstring.contract.TokenFailures;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The remedies for failed TLS handshakes and logins, except for outages and wrong passwords.
 * Workers report only the text of an error, so each constant matches error messages of the JDK or
 * Kafka. The first matching constant applies.
 */
enum LoginAdvice {
  UNTRUSTED_TOKEN_ENDPOINT(
      TokenFailures.NO_TOKEN + ".*(PKIX path|certification path|trust anchor)",
      "add the token endpoint's CA to spec.kafka.authentication.tokenEndpointTrustedCertificates"),
  TOKEN_REFUSED(
      TokenFailures.NO_TOKEN + ".*response code 40[013]",
      "correct clientId, clientSecret or scope in spec.kafka.authentication. If the secret contains"
          + " a character such as + or %, set sasl.oauthbearer.header.urlencode to true in"
          + " spec.kafka.consumerConfig and producerConfig"),
  NO_TOKEN(
      TokenFailures.NO_TOKEN,
      "check spec.kafka.authentication.tokenEndpointUrl, and that the token endpoint is running and"
          + " reachable"),
  UNUSABLE_TOKEN(
      TokenFailures.UNUSABLE_TOKEN,
      "Kafka requires a JWT with the sub and exp claims, so check the scope in"
          + " spec.kafka.authentication and the identity provider's settings. If another claim"
          + " names the client, set sasl.oauthbearer.sub.claim.name in spec.kafka.consumerConfig"
          + " and producerConfig"),
  TOKEN_REJECTED(
      "invalid_token|insufficient_scope",
      "the brokers reject the access token, so compare its issuer, audience and expiry with their"
          + " settings, and check the scope in spec.kafka.authentication"),
  MECHANISM(
      "SASL mechanism .* not enabled|Unexpected handshake request",
      "set the type in spec.kafka.authentication to one that this listener offers, or choose"
          + " another listener in spec.kafka.bootstrapServers"),
  EXPIRED_BROKER_CERTIFICATE(
      "validity check failed|NotAfter: |NotBefore: ",
      "a broker's certificate has expired or is not yet valid; renew it, or correct the clocks"),
  UNTRUSTED_BROKER(
      "PKIX path",
      "add the CA that signed the brokers' certificates to spec.kafka.tls.trustedCertificates"),
  BROKER_NAME(
      "No subject alternative|No name matching",
      "the broker's certificate is for another host name; correct spec.kafka.bootstrapServers, or"
          + " add the bootstrap and advertised host names to the brokers' certificates"),
  CLIENT_CERTIFICATE(
      "fatal alert: (\\w*certificate\\w*|unknown_ca)",
      "the brokers require a valid client certificate from a CA that they trust; set it in"
          + " spec.kafka.authentication, with the type tls"),
  HANDSHAKE(
      "SSL handshake failed|post-handshake messages",
      "check spec.kafka.tls, and the TLS versions and cipher suites of the listener");

  private final Pattern error;
  private final String remedy;

  LoginAdvice(String error, String remedy) {
    this.error = Pattern.compile(error);
    this.remedy = remedy;
  }

  /** The remedy for a worker's error; empty if the error has another cause. */
  static Optional<String> forWorker(String detail) {
    return Stream.of(values())
        .filter(advice -> advice.error.matcher(String.valueOf(detail)).find())
        .map(advice -> advice.remedy)
        .findFirst();
  }

  /** Like {@link #forWorker}, for an error of the operator, which can have its own login. */
  static Optional<String> forOperator(String detail) {
    return forWorker(detail)
        .map(
            remedy ->
                remedy.contains("spec.kafka.authentication")
                    ? remedy
                        + ". If spec.kafka.admin.authentication is set, the operator uses only"
                        + " that login"
                    : remedy);
  }
}
