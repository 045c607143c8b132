package io.hamstring.cli.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.broker.BrokerCertificates;
import io.hamstring.broker.BrokerSecurity;
import io.hamstring.broker.BrokerSecurity.Sasl;
import io.hamstring.cli.validation.ConfigEntries;
import io.hamstring.contract.settings.KafkaSecurity.Mechanism;
import io.hamstring.contract.settings.KafkaSecurity.Transport;
import io.hamstring.operator.spec.KafkaAccess;
import io.hamstring.operator.spec.KafkaAccess.Credentials;
import io.hamstring.operator.spec.SecretKeyReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;

/**
 * Gives the run's broker the security that a pipeline expects, and the pipeline its credentials.
 */
final class LocalKafkaSecurity {

  private static final String PASSWORD = "local-run";
  private static final String CERTIFICATE_USER = "local-run";

  private LocalKafkaSecurity() {}

  /** The local run has only passwords and certificates. */
  static void requireSupportedLogins(Path file, JsonNode pipeline) throws IOException {
    for (var field : List.of("spec.kafka.authentication", "spec.kafka.admin.authentication")) {
      var type = pipeline.at("/" + field.replace('.', '/') + "/type").asText();
      for (var mechanism : Mechanism.values()) {
        if (mechanism.id().equals(type) && mechanism.isSasl() && !mechanism.usesPassword()) {
          throw new IOException(
              ("%s uses %s, which the local run does not support. Remove %s to run the pipeline"
                      + " locally")
                  .formatted(file, type, field));
        }
      }
    }
  }

  /**
   * Creates certificates and passwords for the credentials of a pipeline.
   *
   * @param folder for the certificates
   * @param entries gets the credentials; they replace those of the user's own Kafka
   */
  static BrokerSecurity prepare(KafkaAccess access, Path folder, ConfigEntries entries)
      throws IOException {
    var security = access.workers().security();
    var users = new HashMap<String, String>();
    for (var credentials : List.of(access.workers(), access.operator())) {
      var user = credentials.security().credentials().username();
      if (user != null) {
        if (!user.matches("[\\w.-]+")) {
          throw new IOException(
              "the local run supports only usernames consisting of letters, digits, '_', '.' and"
                  + " '-', not "
                  + user);
        }
        users.put(user, PASSWORD);
      }
    }
    var mechanism = security.credentials().mechanism();
    var broker =
        mechanism.isSasl()
            ? BrokerSecurity.NONE.with(Sasl.valueOf(mechanism.name()), users)
            : BrokerSecurity.NONE;
    if (security.transport() == Transport.PLAINTEXT) {
      addCredentials(access, null, entries);
      return broker;
    }
    var certificates = BrokerCertificates.in(folder);
    addCredentials(access, certificates, entries);
    return mechanism == Mechanism.TLS
        ? BrokerSecurity.mutualTls(certificates)
        : broker.withTls(certificates);
  }

  private static void addCredentials(
      KafkaAccess access, BrokerCertificates certificates, ConfigEntries entries)
      throws IOException {
    for (var credentials : List.of(access.workers(), access.operator())) {
      for (var file : credentials.files().entrySet()) {
        entries.put(
            file.getValue().source(),
            file.getValue().key(),
            content(file.getKey(), file.getValue(), credentials, certificates));
      }
    }
  }

  private static String content(
      String file,
      SecretKeyReference reference,
      Credentials credentials,
      BrokerCertificates certificates)
      throws IOException {
    return switch (reference.content()) {
      case PRIVATE_KEY -> Files.readString(certificates.client(CERTIFICATE_USER).key());
      case CERTIFICATES ->
          Files.readString(
              file.equals(credentials.security().credentials().certificateFile())
                  ? certificates.client(CERTIFICATE_USER).certificate()
                  : certificates.authority());
      default -> PASSWORD;
    };
  }
}
