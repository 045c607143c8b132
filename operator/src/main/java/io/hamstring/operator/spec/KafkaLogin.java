package io.hamstring.operator.spec;

import io.hamstring.api.v1alpha1.AuthenticationSpec;
import io.hamstring.api.v1alpha1.AuthenticationSpec.AuthenticationType;
import io.hamstring.api.v1alpha1.KafkaSpec;
import io.hamstring.api.v1alpha1.KafkaSpec.TlsSpec;
import io.hamstring.contract.settings.KafkaSecurity.ClientCredentials;
import io.hamstring.contract.settings.KafkaSecurity.Mechanism;
import io.hamstring.contract.settings.KafkaSecurity.TokenSource;
import io.hamstring.operator.spec.SecretKeyReference.Content;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An {@code authentication} section of a spec, with all the logic that depends on its type.
 *
 * @param field the section's path in the spec
 */
record KafkaLogin(String field, AuthenticationSpec spec) {

  static Optional<KafkaLogin> ofWorkers(KafkaSpec kafka) {
    return Optional.ofNullable(kafka.authentication)
        .map(login -> new KafkaLogin("spec.kafka.authentication", login));
  }

  static Optional<KafkaLogin> ofAdmin(KafkaSpec kafka) {
    return Optional.ofNullable(kafka.admin)
        .map(admin -> admin.authentication)
        .map(login -> new KafkaLogin("spec.kafka.admin.authentication", login));
  }

  /** Adds the Secrets that the credentials need to {@code files}. */
  ClientCredentials credentials(SecretFiles files) {
    Map<String, String> extensions = spec.extensions == null ? Map.of() : spec.extensions;
    return switch (spec.type) {
      case TLS ->
          ClientCredentials.certificate(
              files.add(
                  "client.crt",
                  spec.certificateSecret,
                  field + ".certificateSecret",
                  Content.CERTIFICATES),
              files.add("client.key", spec.keySecret, field + ".keySecret", Content.PRIVATE_KEY));
      case OAUTHBEARER ->
          spec.tokenFile != null
              ? ClientCredentials.tokenFile(spec.tokenFile, extensions)
              : ClientCredentials.tokens(
                  spec.clientId,
                  files.add(
                      "client-secret",
                      spec.clientSecret,
                      field + ".clientSecret",
                      Content.PASSWORD),
                  new TokenSource(
                      spec.tokenEndpointUrl,
                      spec.scope,
                      files.addCertificates(
                          "token-endpoint",
                          spec.tokenEndpointTrustedCertificates,
                          field + ".tokenEndpointTrustedCertificates"),
                      extensions));
      case AWS_MSK_IAM -> ClientCredentials.of(Mechanism.AWS_MSK_IAM);
      case PLAIN, SCRAM_SHA_256, SCRAM_SHA_512 ->
          ClientCredentials.password(
              Mechanism.valueOf(spec.type.name()),
              spec.username,
              files.add(
                  "password", spec.passwordSecret, field + ".passwordSecret", Content.PASSWORD));
    };
  }

  /** Whether a client with this login uses a setting whose name begins with {@code sasl.}. */
  boolean reads(String saslSetting) {
    return saslSetting.startsWith("sasl.oauthbearer.")
        ? spec.type == AuthenticationType.OAUTHBEARER
        : spec.type != AuthenticationType.TLS && !saslSetting.startsWith("sasl.kerberos.");
  }

  private List<String> usedFields() {
    return switch (spec.type) {
      case TLS -> List.of("certificateSecret", "keySecret");
      case PLAIN, SCRAM_SHA_256, SCRAM_SHA_512 -> List.of("username", "passwordSecret");
      case AWS_MSK_IAM -> List.of("type");
      case OAUTHBEARER ->
          spec.tokenFile != null
              ? List.of("tokenFile", "extensions")
              : List.of(
                  "tokenEndpointUrl",
                  "tokenEndpointTrustedCertificates",
                  "clientId",
                  "clientSecret",
                  "scope",
                  "extensions");
    };
  }

  static void check(KafkaSpec kafka, ProblemCollector problems) {
    var workers = ofWorkers(kafka);
    workers
        .filter(login -> kafka.tls == null && login.spec.type == AuthenticationType.PLAIN)
        .ifPresent(
            login ->
                problems.warn(
                    login.field,
                    "sends the password unencrypted, because spec.kafka.tls is missing"));
    workers.ifPresent(login -> login.checkFields(kafka.tls, problems));
    ofAdmin(kafka).ifPresent(login -> login.checkFields(kafka.tls, problems));
  }

  private void checkFields(TlsSpec tls, ProblemCollector problems) {
    if (spec.type == AuthenticationType.AWS_MSK_IAM && tls == null) {
      problems.add(
          field, "has the type aws-msk-iam, which requires TLS", "set spec.kafka.tls to {}");
    }
    // A non-ASCII SCRAM user name is only a warning, because other broker implementations may
    // accept it.
    boolean isScram =
        spec.type == AuthenticationType.SCRAM_SHA_256
            || spec.type == AuthenticationType.SCRAM_SHA_512;
    if (isScram && spec.username != null && !spec.username.matches("\\p{ASCII}*")) {
      problems.warn(
          field + ".username",
          "contains non-ASCII characters, which Apache Kafka refuses with SCRAM; use an ASCII user"
              + " name");
    }
    var used = usedFields();
    for (var given : Mappers.JSON.valueToTree(spec).properties()) {
      if (!given.getKey().equals("type") && !used.contains(given.getKey())) {
        problems.warn(
            field + "." + given.getKey(),
            "has no effect, because this authentication uses only " + String.join(", ", used));
      }
    }
    if (spec.extensions != null) {
      spec.extensions.forEach((name, value) -> checkExtension(name, value, problems));
    }
  }

  /** Validates a SASL extension against RFC 7628, so that no client fails during authentication. */
  private void checkExtension(String name, String value, ProblemCollector problems) {
    var path = ProblemCollector.pathOf(field + ".extensions", name);
    if (!name.matches("[A-Za-z]+") || name.equals("auth")) {
      problems.add(
          path,
          "is not a valid SASL extension name",
          "use only letters, without the prefix extension_, and not the name auth");
    } else if (value == null || !value.matches("[ -~]+")) {
      problems.add(
          path, "is empty or contains characters other than printable ASCII", "correct it");
    }
  }
}
