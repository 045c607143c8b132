package io.hamstring.operator.spec;

import io.hamstring.api.v1alpha1.KafkaSpec;
import io.hamstring.api.v1alpha1.KafkaSpec.TlsSpec;
import io.hamstring.contract.settings.KafkaSecurity;
import io.hamstring.contract.settings.KafkaSecurity.ClientCredentials;
import io.hamstring.contract.settings.KafkaSecurity.Transport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The Kafka credentials of a pipeline's workers and of the operator.
 *
 * @param operatorClient additional settings of the operator's client; without secrets until the
 *     Secrets are read
 * @param rack pod label with the worker's rack, or null
 */
public record KafkaAccess(
    Credentials workers, Credentials operator, Map<String, String> operatorClient, String rack) {

  /** Consumer settings that the operator's client uses, too. */
  private static final Set<String> INHERITED =
      Set.of(
          "client.dns.lookup",
          "ssl.cipher.suites",
          "ssl.enabled.protocols",
          "ssl.endpoint.identification.algorithm",
          "ssl.protocol");

  /**
   * Consumer settings that only change how a login is encoded or parsed. They apply to the operator
   * if it uses the workers' login. A setting that names a class, a file or a URL must not be added,
   * because a pipeline's author could then act with the operator's privileges.
   */
  private static final Set<String> INHERITED_WITH_LOGIN =
      Set.of(
          "sasl.oauthbearer.header.urlencode",
          "sasl.oauthbearer.scope.claim.name",
          "sasl.oauthbearer.sub.claim.name");

  /** Credentials, and the Secret key behind each file in {@code security}. */
  public record Credentials(KafkaSecurity security, SortedMap<String, SecretKeyReference> files) {}

  public KafkaAccess {
    operatorClient = Map.copyOf(operatorClient);
  }

  /** The client settings may contain secrets. */
  @Override
  public String toString() {
    return "(hidden)";
  }

  static KafkaAccess of(KafkaSpec kafka, Map<String, String> consumerConfig) {
    var login = KafkaLogin.ofWorkers(kafka);
    var workers = credentials(kafka.tls, login);
    var operator = credentials(kafka.tls, KafkaLogin.ofAdmin(kafka).or(() -> login));
    var inherited = new TreeMap<>(consumerConfig);
    var shared = login.filter(any -> KafkaLogin.ofAdmin(kafka).isEmpty());
    inherited
        .keySet()
        .removeIf(
            name ->
                !INHERITED.contains(name)
                    && !(INHERITED_WITH_LOGIN.contains(name)
                        && shared.filter(one -> one.reads(name)).isPresent()));
    return new KafkaAccess(
        workers, operator, inherited, kafka.rack == null ? null : kafka.rack.topologyKey);
  }

  KafkaAccess with(Map<String, String> client) {
    return new KafkaAccess(workers, operator, client, rack);
  }

  private static Credentials credentials(TlsSpec tls, Optional<KafkaLogin> login) {
    var files = new SecretFiles();
    var trusted =
        tls == null
            ? List.<String>of()
            : files.addCertificates(
                "trusted", tls.trustedCertificates, "spec.kafka.tls.trustedCertificates");
    return new Credentials(
        new KafkaSecurity(
            tls == null ? Transport.PLAINTEXT : Transport.TLS,
            trusted,
            login.map(given -> given.credentials(files)).orElse(ClientCredentials.NONE)),
        files.byName());
  }
}
