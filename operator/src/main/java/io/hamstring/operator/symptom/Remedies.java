package io.hamstring.operator.symptom;

import io.hamstring.contract.report.ProblemCode;
import java.util.Optional;

/**
 * The remedies that depend only on a problem's specific code. A general code has none here, because
 * the remedy for one of its causes could be wrong for another.
 */
final class Remedies {

  static final String REPLAY_FROM_DATABASE =
      "when the database restore is complete, add a request with the action fromDatabase to spec.replays";

  private Remedies() {}

  /** The end of a message about an unavailable dependency: its remedy, or nothing. */
  static Message afterOutage(ProblemCode code) {
    var remedy =
        switch (code) {
          case SERVICE_UNAVAILABLE ->
              "fix the reported cause, such as a service that is down or a full volume";
          case UNSORTED_INPUT -> "let the stage read a sort stage, as shown";
          case MISSING_MODULE -> "install the module in the sidecar's image";
          case WEBHOOK_UNAVAILABLE ->
              "fix the webhook. If it works, correct its URL in the stage's config";
          case CLICKHOUSE_UNREACHABLE ->
              "start ClickHouse. If it is running, correct spec.monitoring.clickhouse.url";
          case CLICKHOUSE_REFUSED ->
              "correct the Secret of spec.monitoring.clickhouse if authentication fails, and otherwise grant the missing permission";
          case CLICKHOUSE_MISCONFIGURED -> "correct spec.monitoring.clickhouse";
          case CLICKHOUSE_OVERLOADED ->
              "check ClickHouse's memory and disk. If it has too many parts, increase batchSize";
          case DATABASE_UNREACHABLE ->
              "start the database. If it is running, correct the stage's config.url";
          case DATABASE_REFUSED ->
              "correct the Secret of config.password if authentication fails, and otherwise grant the missing permission";
          case DATABASE_READ_ONLY -> "point config.url to the primary server";
          case DATABASE_BUSY -> "check the database's locks, connections, memory and disk";
          case DATABASE_MISCONFIGURED -> "correct the database's schema, or the stage's statement";
          case DATABASE_BEHIND -> REPLAY_FROM_DATABASE;
          default -> null;
        };
    return remedy == null ? Message.plain("") : Message.of("; %s", remedy);
  }

  /** The remedy for a failed TLS handshake or login; empty if the code has another cause. */
  static Optional<String> forLogin(ProblemCode code) {
    return forAuthentication(code).or(() -> forTls(code));
  }

  private static Optional<String> forTls(ProblemCode code) {
    return Optional.ofNullable(
        switch (code) {
          case EXPIRED_BROKER_CERTIFICATE ->
              "a broker's certificate has expired or is not yet valid; renew it, or correct the clocks";
          case UNTRUSTED_BROKER ->
              "add the CA that signed the brokers' certificates to spec.kafka.tls.trustedCertificates";
          case WRONG_BROKER_NAME ->
              "the broker's certificate is for another host name; correct spec.kafka.bootstrapServers, or"
                  + " add the bootstrap and advertised host names to the brokers' certificates";
          case HANDSHAKE_FAILED ->
              "check spec.kafka.tls, and the TLS versions and cipher suites of the listener";
          default -> null;
        });
  }

  private static Optional<String> forAuthentication(ProblemCode code) {
    return Optional.ofNullable(
        switch (code) {
          case UNTRUSTED_TOKEN_ENDPOINT ->
              "add the token endpoint's CA to spec.kafka.authentication.tokenEndpointTrustedCertificates";
          case TOKEN_REFUSED ->
              "correct clientId, clientSecret or scope in spec.kafka.authentication. If the secret contains"
                  + " a character such as + or %, set sasl.oauthbearer.header.urlencode to true in"
                  + " spec.kafka.consumerConfig and producerConfig";
          case NO_TOKEN ->
              "check spec.kafka.authentication.tokenEndpointUrl, and that the token endpoint is running and"
                  + " reachable";
          case UNUSABLE_TOKEN ->
              "Kafka requires a JWT with the sub and exp claims, so check the scope in"
                  + " spec.kafka.authentication and the identity provider's settings. If another claim"
                  + " names the client, set sasl.oauthbearer.sub.claim.name in spec.kafka.consumerConfig"
                  + " and producerConfig";
          case TOKEN_REJECTED ->
              "the brokers reject the access token, so compare its issuer, audience and expiry with their"
                  + " settings, and check the scope in spec.kafka.authentication";
          case MECHANISM_REFUSED ->
              "set the type in spec.kafka.authentication to one that this listener offers, or choose"
                  + " another listener in spec.kafka.bootstrapServers";
          case CLIENT_CERTIFICATE_REFUSED ->
              "the brokers require a valid client certificate from a CA that they trust; set it in"
                  + " spec.kafka.authentication, with the type tls";
          default -> null;
        });
  }

  /**
   * Like {@link #forLogin}, for the operator, which can have its own login. The code can be null.
   */
  static Optional<String> forOperatorLogin(ProblemCode code) {
    return code == null
        ? Optional.empty()
        : forAuthentication(code)
            .map(
                remedy ->
                    remedy
                        + ". If spec.kafka.admin.authentication is set, the operator uses only that login")
            .or(() -> forTls(code));
  }
}
