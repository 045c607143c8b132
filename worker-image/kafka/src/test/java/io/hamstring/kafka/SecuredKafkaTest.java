package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hamstring.broker.BrokerCertificates;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.BrokerSecurity;
import io.hamstring.broker.BrokerSecurity.Sasl;
import io.hamstring.contract.FailureKind;
import io.hamstring.contract.settings.KafkaSecurity;
import io.hamstring.contract.settings.KafkaSecurity.ClientCredentials;
import io.hamstring.contract.settings.KafkaSecurity.Mechanism;
import io.hamstring.contract.settings.KafkaSecurity.TokenSource;
import io.hamstring.contract.settings.KafkaSecurity.Transport;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.config.SecretFiles;
import io.hamstring.kafka.factory.KafkaClientFactory;
import io.hamstring.kafka.membership.RestartCounter;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.RebalanceListener;
import io.hamstring.recovery.client.TransactionAdmin;
import io.hamstring.stage.Partition;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Connects to real brokers with TLS and authentication, using secret files as in a pod. */
@Tag("slow")
class SecuredKafkaTest {

  private static final String TOPIC = "letters";

  @TempDir static Path shared;
  private static BrokerCertificates certificates;

  @TempDir Path folder;

  @BeforeAll
  static void makeCertificates() {
    certificates = BrokerCertificates.in(shared.resolve("certificates"));
  }

  @BeforeEach
  void copyAuthorityCertificate() throws Exception {
    Files.copy(certificates.authority(), folder.resolve("trusted-0.crt"));
  }

  private static BrokerProcess broker(String name, BrokerSecurity security) throws Exception {
    return broker(BrokerOptions.forTests(shared.resolve(name)).with(security));
  }

  private static BrokerProcess broker(BrokerOptions options) throws Exception {
    var broker = BrokerProcess.start(options);
    try (var admin = Admin.create(Map.of("bootstrap.servers", broker.internalServers()))) {
      admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
    }
    return broker;
  }

  private KafkaClientFactory cluster(BrokerProcess broker, KafkaSecurity security)
      throws Exception {
    var settings =
        TestWorkerSettings.readingFrom(broker.bootstrapServers(), GroupProtocol.CONSUMER, TOPIC)
            .builder()
            .security(security)
            .build();
    var restartCounter = RestartCounter.openAndIncrement(folder.resolve("state"), Instant.EPOCH);
    return new KafkaClientFactory(
        settings,
        TestWorkerSettings.incarnation("w-0").withRestart(restartCounter.current()),
        restartCounter,
        new SecretFiles(folder),
        new SimpleMeterRegistry(),
        next -> {});
  }

  private static final class IgnoringListener implements RebalanceListener {

    @Override
    public void onPartitionsAssigned(Set<Partition> added) {}

    @Override
    public void onPartitionsRevoked(Set<Partition> taken) {}

    @Override
    public void onPartitionsLost(Set<Partition> gone) {}
  }

  /** Checks that producer, admin client and the connection for markers can connect. */
  private static void assertCanConnect(KafkaClientFactory cluster) {
    var producer = cluster.openProducer();
    producer.close(Duration.ofSeconds(5));
    var admin = producer.transactionAdmin().orElseThrow();
    admin.writeMarkers(Set.of(new Partition(TOPIC, 0)), TransactionAdmin.Outcome.ABORTED);
    admin.disconnect();
    assertThat(cluster.topicExists(TOPIC)).isTrue();
  }

  @ParameterizedTest
  @EnumSource(
      value = Sasl.class,
      names = {"PLAIN", "SCRAM_SHA_256", "SCRAM_SHA_512"})
  void aWorkerAuthenticatesWithAPasswordFileOverTls(Sasl sasl) throws Exception {
    var security =
        BrokerSecurity.NONE.with(sasl, Map.of("dns", "dns-secret")).withTls(certificates);
    try (var broker = broker(sasl.name(), security)) {
      Files.writeString(folder.resolve("password"), "dns-secret\n");

      var cluster =
          cluster(
              broker,
              new KafkaSecurity(
                  Transport.TLS,
                  List.of("trusted-0.crt"),
                  ClientCredentials.password(Mechanism.valueOf(sasl.name()), "dns", "password")));

      assertCanConnect(cluster);
      cluster.openConsumer(new IgnoringListener()).close(Duration.ofSeconds(5));
      var password = ClientCredentials.password(Mechanism.valueOf(sasl.name()), "dns", "password");
      for (var withoutTls :
          List.of(
              KafkaSecurity.NONE, new KafkaSecurity(Transport.PLAINTEXT, List.of(), password))) {
        assertThatThrownBy(cluster(broker, withoutTls)::openProducer)
            .hasMessageContaining(broker.bootstrapServers() + ": this listener expects TLS");
      }
    }
  }

  @Test
  void aWorkerAuthenticatesWithAClientCertificate() throws Exception {
    try (var broker = broker("mutual", BrokerSecurity.mutualTls(certificates))) {
      Files.copy(certificates.client("dns").certificate(), folder.resolve("client.crt"));
      Files.copy(certificates.client("dns").key(), folder.resolve("client.key"));

      assertCanConnect(
          cluster(
              broker,
              new KafkaSecurity(
                  Transport.TLS,
                  List.of("trusted-0.crt"),
                  ClientCredentials.certificate("client.crt", "client.key"))));
    }
  }

  @Test
  void aWorkerAuthenticatesWithAnAccessToken() throws Exception {
    var options =
        BrokerOptions.forTests(shared.resolve("tokens"))
            .with(BrokerSecurity.NONE.with(Sasl.OAUTHBEARER, Map.of()));
    try (var issuer = new TokenIssuer("dns", "dns-secret");
        var broker = broker(issuer.verifiedBy(options))) {
      Files.writeString(folder.resolve("client-secret"), "dns-secret\n");
      Files.writeString(folder.resolve("token"), issuer.token());

      var extensions = Map.of("logicalCluster", "lkc-1");
      var withEndpoint =
          ClientCredentials.tokens(
              "dns",
              "client-secret",
              new TokenSource(issuer.url(), "kafka", List.of(), extensions));
      var withFile = ClientCredentials.tokenFile(folder.resolve("token").toString(), extensions);

      for (var credentials : List.of(withEndpoint, withFile)) {
        assertCanConnect(
            cluster(broker, new KafkaSecurity(Transport.PLAINTEXT, List.of(), credentials)));
      }
      Files.writeString(folder.resolve("client-secret"), "a-guess");
      var wrong =
          catchThrowableOfType(
              KafkaCallException.class,
              cluster(broker, new KafkaSecurity(Transport.PLAINTEXT, List.of(), withEndpoint))
                  ::openProducer);
      assertThat(wrong.getMessage()).doesNotContain("a-guess");

      // This token has no claims.
      Files.writeString(folder.resolve("token"), "e30.e30.c2lnbmF0dXJl");
      assertThatThrownBy(
              cluster(broker, new KafkaSecurity(Transport.PLAINTEXT, List.of(), withFile))
                  ::openProducer)
          .hasMessageContaining("cannot use the access token")
          .hasMessageNotContaining("c2lnbmF0dXJl");
      assertThat(wrong).hasMessageContainingAll("cannot get an access token", "response code 401");
    }
  }

  /** Kubernetes replaces the file, and the next client reads it without a restart. */
  @Test
  void aCorrectedPasswordFileWorksWithoutRestart() throws Exception {
    try (var broker = broker("wrong", BrokerSecurity.scramSha512(Map.of("dns", "dns-secret")))) {
      var cluster =
          cluster(
              broker,
              new KafkaSecurity(
                  Transport.PLAINTEXT,
                  List.of(),
                  ClientCredentials.password(Mechanism.SCRAM_SHA_512, "dns", "password")));

      var missing = catchThrowableOfType(KafkaCallException.class, cluster::openProducer);
      Files.writeString(folder.resolve("password"), "a-guess");
      var wrong = catchThrowableOfType(KafkaCallException.class, cluster::openProducer);
      Files.writeString(folder.resolve("password"), "dns-secret");

      assertThat(missing.kind()).isEqualTo(FailureKind.MISCONFIGURED);
      assertThat(missing.getMessage()).contains("password cannot be read", "kafka_security");
      assertThat(wrong.kind()).isEqualTo(FailureKind.NOT_AUTHORIZED);
      assertThat(wrong.getMessage()).doesNotContain("a-guess");
      assertCanConnect(cluster);
    }
  }

  @Test
  void anInvalidCertificateFileIsReportedWithoutItsContent() throws Exception {
    try (var broker = broker("nonsense", BrokerSecurity.tls(certificates))) {
      Files.writeString(folder.resolve("trusted-0.crt"), "c0ntent");

      var failed =
          catchThrowableOfType(
              KafkaCallException.class,
              cluster(
                      broker,
                      new KafkaSecurity(
                          Transport.TLS, List.of("trusted-0.crt"), ClientCredentials.NONE))
                  ::openProducer);

      assertThat(failed.kind()).isEqualTo(FailureKind.MISCONFIGURED);
      assertThat(failed.getMessage()).doesNotContain("c0ntent");
    }
  }

  @Test
  void anUnknownCaIsNotBlamedOnTheCredentials() throws Exception {
    try (var broker = broker("unknown-ca", BrokerSecurity.tls(certificates))) {
      var withoutCa = new KafkaSecurity(Transport.TLS, List.of(), ClientCredentials.NONE);
      assertThatThrownBy(cluster(broker, withoutCa)::openProducer)
          .hasMessageContainingAll("SSL handshake failed", "PKIX path building failed")
          .hasMessageNotContaining("credentials");
    }
  }
}
