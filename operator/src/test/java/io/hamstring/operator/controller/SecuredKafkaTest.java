package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.hamstring.broker.BrokerCertificates;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.BrokerSecurity;
import io.hamstring.broker.BrokerSecurity.Sasl;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.telemetry.TimeScale;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The operator's Kafka client with brokers that require authentication. */
@Tag("slow")
class SecuredKafkaTest {

  @TempDir static Path folder;

  private static BrokerCertificates certificates;
  private static MockApiServer api;
  private static HamstringOperator operator;

  private final String name = "p" + Long.toString(System.nanoTime(), 36);

  @BeforeAll
  static void start() {
    certificates = BrokerCertificates.in(folder.resolve("certificates"));
    api = new MockApiServer();
    // The time scale shortens the debounce time from a minute to six seconds.
    operator =
        HamstringOperator.start(
            api.client,
            MockApiServer.settings().with(MockApiServer.POLL_INTERVAL, new TimeScale(10)));
  }

  @AfterAll
  static void stop() {
    operator.close();
    api.close();
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofSeconds(60)).untilAsserted(assertion);
  }

  private BrokerProcess broker(BrokerSecurity security) {
    return BrokerProcess.start(BrokerOptions.forTests(folder.resolve(name)).with(security));
  }

  private void secret(String suffix, Map<String, String> data) {
    var object =
        new SecretBuilder()
            .withNewMetadata()
            .withName(name + suffix)
            .withNamespace(MockApiServer.NAMESPACE)
            .endMetadata()
            .withData(new HashMap<>())
            .build();
    data.forEach(
        (key, value) ->
            object
                .getData()
                .put(key, java.util.Base64.getEncoder().encodeToString(value.getBytes())));
    var there = api.client.resource(object).get();
    if (there != null) {
      api.client.resource(object).delete();
    }
    api.client.resource(object).create();
  }

  private void authority() throws IOException {
    secret("-ca", Map.of("ca.crt", Files.readString(certificates.authority())));
  }

  private void apply(BrokerProcess broker, String security) {
    apply(name, broker.bootstrapServers(), security);
  }

  /** Applies a pipeline. In {@code security}, %1$s stands for the prefix of the test's Secrets. */
  private void apply(String pipeline, String servers, String security) {
    api.applyConfirmed(
        pipeline,
        """
        kafka:
          bootstrapServers: '%s'
          topics: {partitions: 2, replicationFactor: 1}
        %s
        stages:
          - {name: alerter, type: alerter, inputs: {topics: [in-%s]}, replicas: 1}
        """
            .formatted(servers, security.formatted(name).indent(2), pipeline));
  }

  /** Waits for a condition with this reason, and returns its message. */
  private static String messageOf(String pipeline, String type, String reason) {
    eventually(() -> assertThat(api.condition(pipeline, type)).isEqualTo("True " + reason));
    return api.full(pipeline, type).message;
  }

  private static String refusalOf(String pipeline) {
    return messageOf(pipeline, "NotAuthorized", "OperatorNotAuthorized");
  }

  private static String tokenFailureOf(String pipeline) {
    return messageOf(pipeline, "KafkaUnreachable", "OperatorDisconnected");
  }

  /** The operator has authenticated if it could create the topic. */
  private void awaitTopic(BrokerProcess broker) {
    try (var admin = Admin.create(Map.of("bootstrap.servers", broker.internalServers()))) {
      eventually(() -> assertThat(admin.listTopics().names().get()).contains("in-" + name));
    }
    eventually(() -> assertThat(api.condition(name, "NotAuthorized")).doesNotStartWith("True"));
  }

  @ParameterizedTest
  @EnumSource(
      value = Sasl.class,
      names = {"PLAIN", "SCRAM_SHA_256"})
  void operatorLogsInWithAPassword(Sasl sasl) {
    var security = BrokerSecurity.NONE.with(sasl, Map.of("dns", "dns-secret"));
    try (var broker = broker(security)) {
      secret("", Map.of("password", "dns-secret\n"));

      apply(
          broker,
          "authentication: {type: "
              + sasl.mechanism().toLowerCase(java.util.Locale.ROOT)
              + ", username: dns, passwordSecret: {name: %1$s, key: password}}");

      awaitTopic(broker);
    }
  }

  @Test
  void operatorUsesTheClientCertificate() throws Exception {
    try (var broker = broker(BrokerSecurity.mutualTls(certificates))) {
      var client = certificates.client("dns");
      authority();
      secret(
          "",
          Map.of(
              "ca.crt", "the clients' authority",
              "user.crt", Files.readString(client.certificate()),
              "user.key", Files.readString(client.key()),
              "user.p12", "…",
              "user.password", "…"));

      apply(
          broker,
          """
          tls: {trustedCertificates: [{name: %1$s-ca, key: ca.crt}]}
          authentication:
            type: tls
            certificateSecret: {name: %1$s, key: user.crt}
            keySecret: {name: %1$s, key: user.key}\
          """);

      awaitTopic(broker);
    }
  }

  @Test
  void wrongPasswordIsReportedAndItsCorrectionIsUsed() throws Exception {
    var security =
        BrokerSecurity.scramSha512(Map.of("dns", "dns-secret", "root", "root-secret"))
            .withTls(certificates);
    try (var broker = broker(security)) {
      authority();
      secret("", Map.of("password", "dns-secret"));
      secret("-admin", Map.of("password", "a-guess"));

      apply(
          broker,
          """
          tls: {trustedCertificates: [{name: %1$s-ca, key: ca.crt}]}
          authentication:
            {type: scram-sha-512, username: dns, passwordSecret: {name: %1$s, key: password}}
          admin:
            authentication:
              {type: scram-sha-512, username: root, passwordSecret: {name: %1$s-admin, key: password}}\
          """);

      eventually(
          () ->
              assertThat(api.condition(name, "NotAuthorized"))
                  .isEqualTo("True OperatorNotAuthorized"));
      assertThat(api.full(name, "NotAuthorized").message)
          .contains("Kafka denied access to the operator", "uthentication failed", "credentials")
          .doesNotContain("a-guess");
      var generation = api.deployment(name + "-alerter").getMetadata().getGeneration();

      secret("-admin", Map.of("password", "root-secret"));

      awaitTopic(broker);
      assertThat(api.deployment(name + "-alerter").getMetadata().getGeneration())
          .as("no worker sees the operator's password")
          .isEqualTo(generation);
    }
  }

  @Test
  void aFailedHandshakeNamesItsCauseAndField() throws Exception {
    var other = BrokerCertificates.in(folder.resolve("other-authority"));
    var misnamed =
        BrokerOptions.forTests(folder.resolve(name + "-misnamed"))
            .with(BrokerSecurity.tls(certificates))
            .with(
                "listener.name.clients.ssl.keystore.location",
                certificates.server("elsewhere").keyStore().toString());
    try (var broker = broker(BrokerSecurity.mutualTls(certificates));
        var misnamedBroker = BrokerProcess.start(misnamed)) {
      secret("-ca", Map.of("ca.crt", Files.readString(other.authority())));
      secret(
          "",
          Map.of(
              "ca.crt", Files.readString(certificates.authority()),
              "user.crt", Files.readString(certificates.client("dns").certificate()),
              "user.key", Files.readString(certificates.client("dns").key()),
              "other.crt", Files.readString(other.client("dns").certificate()),
              "other.key", Files.readString(other.client("dns").key())));
      var trusting = "tls: {trustedCertificates: [{name: %1$s, key: ca.crt}]}";
      var login =
          "\nauthentication: {type: tls, certificateSecret: {name: %1$s, key: user.crt},"
              + " keySecret: {name: %1$s, key: user.key}}";
      var servers = broker.bootstrapServers();

      apply(broker, "tls: {trustedCertificates: [{name: %1$s-ca, key: ca.crt}]}" + login);
      apply("forgotten-ca", servers, "tls: {}" + login);
      apply("wrong-host", misnamedBroker.bootstrapServers(), trusting);
      apply("no-certificate", servers, trusting);
      apply("foreign-certificate", servers, trusting + login.replace("user.", "other."));

      var softly = new SoftAssertions();
      for (var pipeline : List.of(name, "forgotten-ca")) {
        softly
            .assertThat(refusalOf(pipeline))
            .contains("PKIX path", "spec.kafka.tls.trustedCertificates")
            .doesNotContain("credentials", "denied");
      }
      softly
          .assertThat(refusalOf("wrong-host"))
          .contains("No subject alternative names", "spec.kafka.bootstrapServers")
          .doesNotContain("credentials", "trustedCertificates");
      for (var pipeline : List.of("no-certificate", "foreign-certificate")) {
        softly
            .assertThat(refusalOf(pipeline))
            .contains("fatal alert", "client certificate", "spec.kafka.authentication")
            .doesNotContain("trustedCertificates");
      }
      softly.assertAll();
      authority();
      awaitTopic(broker);
    }
  }

  @Test
  void operatorEncodesAndParsesTheLoginAsTheWorkersDo() throws Exception {
    try (var provider = new IdentityProvider();
        var broker = BrokerProcess.start(IdentityProvider.broker(folder.resolve(name)))) {
      secret("", Map.of("secret", IdentityProvider.SECRET));
      var encoding = "sasl.oauthbearer.header.urlencode: true";
      var claim = "sasl.oauthbearer.sub.claim.name: azp";
      var both = encoding + ", " + claim;
      var servers = broker.bootstrapServers();

      apply(broker, oauth(provider, "kafka", both));
      apply("not-encoded", servers, oauth(provider, "kafka", claim));
      apply("no-subject", servers, oauth(provider, "kafka", encoding));
      apply("opaque", servers, oauth(provider, "opaque", both));
      apply("wrong-audience", servers, oauth(provider, "billing", both));

      var softly = new SoftAssertions();
      softly
          .assertThat(tokenFailureOf("not-encoded"))
          .contains("401", "clientSecret", "sasl.oauthbearer.header.urlencode")
          .doesNotContain("bootstrapServers", IdentityProvider.SECRET);
      softly
          .assertThat(tokenFailureOf("no-subject"))
          .contains("cannot use the access token", "sasl.oauthbearer.sub.claim.name")
          .doesNotContain("bootstrapServers", "\\tat ");
      softly
          .assertThat(tokenFailureOf("opaque"))
          .contains("cannot use the access token", "JWT", "scope")
          .doesNotContain("bootstrapServers", "\\tat ", "2YotnFZFEjr1zCsicMWpAA");
      softly.assertAll();
      assertThat(refusalOf("wrong-audience")).contains("invalid_token", "audience");
      awaitTopic(broker);
    }
  }

  private static String oauth(IdentityProvider provider, String scope, String clientConfig) {
    return """
        consumerConfig: {%1$s}
        producerConfig: {%1$s}
        authentication:
          type: oauthbearer
          tokenEndpointUrl: %2$s
          scope: %3$s
          clientId: dns
          clientSecret: {name: %%1$s, key: secret}\
        """
        .formatted(clientConfig, provider.url(), scope);
  }
}
