package io.hamstring.operator.webhook.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfigurationBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesCrudDispatcher;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.mockwebserver.Context;
import io.fabric8.mockwebserver.MockWebServer;
import io.hamstring.operator.spec.PipelinePolicy;
import io.hamstring.operator.webhook.AdmissionReviewHandler;
import io.hamstring.operator.webhook.WebhookCertificate;
import io.hamstring.operator.webhook.WebhookSettings;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader and followers with a mock Kubernetes API, real TLS and a manual clock. */
class CertificateRotatorTest {

  private static final WebhookSettings SETTINGS =
      new WebhookSettings("127.0.0.1", 0, "ops", "hook", "hook-tls", "hook");
  private static final Instant T0 = Instant.now();

  private static KubernetesMockServer server;
  private static KubernetesClient client;

  @BeforeAll
  static void startApi() {
    server =
        new KubernetesMockServer(
            new Context(),
            new MockWebServer(),
            new HashMap<>(),
            new KubernetesCrudDispatcher(),
            false);
    server.init();
    client = server.createClient();
  }

  @AfterAll
  static void stopApi() {
    client.close();
    server.destroy();
  }

  @BeforeEach
  void announce() {
    client.secrets().inNamespace("ops").delete();
    client.admissionRegistration().v1().validatingWebhookConfigurations().delete();
    client
        .resource(
            new ValidatingWebhookConfigurationBuilder()
                .withNewMetadata()
                .withName("hook")
                .endMetadata()
                .addNewWebhook()
                .withName("pipelines.hamstring.io")
                .withNewClientConfig()
                .withNewService()
                .withName("hook")
                .withNamespace("ops")
                .endService()
                .endClientConfig()
                .endWebhook()
                .build())
        .create();
  }

  /** A replica of the operator, with the certificate that its server uses. */
  private static final class Replica {

    private final CertificateRotator rotator;
    private WebhookCertificate certificate;

    Replica(boolean isLeader) {
      rotator =
          new CertificateRotator(client, SETTINGS, next -> certificate = next, () -> isLeader);
    }

    void check(Instant now) {
      rotator.rotateIfNeeded(now);
    }
  }

  private static Secret secret() {
    return client.secrets().inNamespace("ops").withName("hook-tls").get();
  }

  private static String caBundle() {
    return client
        .admissionRegistration()
        .v1()
        .validatingWebhookConfigurations()
        .withName("hook")
        .get()
        .getWebhooks()
        .get(0)
        .getClientConfig()
        .getCaBundle();
  }

  private static Instant day(long day) {
    return T0.plus(Duration.ofDays(day));
  }

  @Test
  void followerCreatesAMissingCertificateButDoesNotRenewIt() {
    var leader = new Replica(true);
    var other = new Replica(false);

    other.check(T0);
    assertThat(other.rotator.isReady(T0)).isTrue();
    var created = secret().getData();
    other.check(day(61));
    assertThat(secret().getData()).isEqualTo(created);

    leader.check(T0);
    other.check(T0);

    assertThat(other.rotator.isReady(T0)).isTrue();
    assertThat(other.certificate).isEqualTo(leader.certificate);
    assertThat(caBundle()).isEqualTo(secret().getData().get("ca.crt"));
  }

  @Test
  void validCertificatesAreNotRewritten() {
    var leader = new Replica(true);
    leader.check(T0);
    var version = secret().getMetadata().getResourceVersion();

    leader.check(day(59));

    assertThat(secret().getMetadata().getResourceVersion()).isEqualTo(version);
  }

  @Test
  void foreignCaBundleIsReplaced() {
    var leader = new Replica(true);
    leader.check(T0);
    var good = caBundle();
    var configuration =
        client.admissionRegistration().v1().validatingWebhookConfigurations().withName("hook");
    configuration.edit(
        c -> {
          c.getWebhooks().get(0).getClientConfig().setCaBundle("");
          return c;
        });

    leader.check(T0);

    assertThat(caBundle()).isEqualTo(good);
  }

  @Test
  void unreadableCertificateSecretIsReplaced() {
    var leader = new Replica(true);
    leader.check(T0);
    var before = leader.certificate;
    client
        .resource(new SecretBuilder(secret()).withData(Map.of("tls.crt", "aGVsbG8=")).build())
        .update();

    leader.check(T0);

    assertThat(leader.certificate).isNotEqualTo(before);
    assertThat(caBundle()).isEqualTo(secret().getData().get("ca.crt"));
  }

  /**
   * If two operators believe to be the leader, one loses because of the Secret's resource version,
   * and uses the other's certificate.
   */
  @Test
  void concurrentLeadersAgreeOnOneCertificate() throws Exception {
    var leaders = List.of(new Replica(true), new Replica(true));
    var together = new CyclicBarrier(2);
    var threads = Executors.newFixedThreadPool(2);
    try {
      var checks =
          leaders.stream()
              .map(
                  leader ->
                      threads.submit(
                          () -> {
                            together.await();
                            leader.check(T0);
                            return null;
                          }))
              .toList();
      for (var check : checks) {
        check.get();
      }
    } finally {
      threads.shutdownNow();
    }
    leaders.forEach(leader -> leader.check(T0));

    assertThat(leaders.get(0).certificate).isEqualTo(leaders.get(1).certificate);
    assertThat(caBundle()).isEqualTo(secret().getData().get("ca.crt"));
  }

  @Test
  void serverUsesTheNewCertificateWithoutARestart() throws Exception {
    var reviews = new AdmissionReviewHandler(names -> Stream.empty(), PipelinePolicy.NONE);
    var clock = Clock.fixed(T0, ZoneOffset.UTC);
    try (var webhook = new ValidatingWebhook(client, SETTINGS, reviews, () -> false, clock)) {
      // After this, its own thread pauses for a minute.
      await().atMost(Duration.ofMinutes(1)).until(webhook::isReady);
      var leader = new CertificateRotator(client, SETTINGS, webhook::use, () -> true);
      leader.rotateIfNeeded(T0);
      var first = ask(webhook.port(), caBundle(), T0);

      leader.rotateIfNeeded(day(61));
      assertThat(ask(webhook.port(), caBundle(), day(61)))
          .as("the API server may not know the new certificate yet")
          .isEqualTo(first);

      leader.rotateIfNeeded(day(61));
      assertThat(ask(webhook.port(), caBundle(), day(61))).isNotEqualTo(first);
    }
  }

  @Test
  void serverRejectsASpecThatIsTooDeepForJackson() throws Exception {
    var reviews = new AdmissionReviewHandler(names -> Stream.empty(), PipelinePolicy.NONE);
    var clock = Clock.fixed(T0, ZoneOffset.UTC);
    var config = "{\"a\":".repeat(9_000) + "1" + "}".repeat(9_000);
    try (var webhook = new ValidatingWebhook(client, SETTINGS, reviews, () -> false, clock)) {
      await().atMost(Duration.ofMinutes(1)).until(webhook::isReady);

      ask(
          webhook.port(),
          caBundle(),
          T0,
          "{\"stages\": [{\"config\": " + config + "}]}",
          "spec.stages[0].config.a: is nested more than 900 levels deep");
    }
  }

  @Test
  void expiredCertificateIsInvalid() {
    var leader = new Replica(true);
    leader.check(T0);

    assertThat(leader.rotator.isReady(day(89))).isTrue();
    assertThat(leader.rotator.isReady(day(91))).isFalse();
  }

  /** Sends a review over TLS and returns the serial number of the server certificate. */
  private static String ask(int port, String bundle, Instant at) throws Exception {
    return ask(port, bundle, at, "{}", "spec: violates a rule of the CRD");
  }

  /** The same, and checks that the spec is rejected with this problem. */
  private static String ask(int port, String bundle, Instant at, String spec, String problem)
      throws Exception {
    var trusted = KeyStore.getInstance(KeyStore.getDefaultType());
    trusted.load(null, null);
    var number = 0;
    for (var authority :
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(Base64.getDecoder().decode(bundle)))) {
      trusted.setCertificateEntry("a" + number++, authority);
    }
    var anchors = new PKIXBuilderParameters(trusted, new X509CertSelector());
    anchors.setRevocationEnabled(false);
    anchors.setDate(Date.from(at));
    var trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(new CertPathTrustManagerParameters(anchors));
    var context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    var connection =
        (HttpsURLConnection)
            URI.create("https://127.0.0.1:" + port + "/validate").toURL().openConnection();
    connection.setSSLSocketFactory(context.getSocketFactory());
    // The service's host name does not resolve in tests.
    connection.setHostnameVerifier((host, session) -> true);
    connection.setRequestProperty("Connection", "close");
    connection.setDoOutput(true);
    connection
        .getOutputStream()
        .write(
            """
            {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview",
             "request": {"uid": "u", "operation": "CREATE", "namespace": "security",
               "object": {"metadata": {"name": "dns", "namespace": "security"}, "spec": %s}}}
            """
                .formatted(spec)
                .getBytes());
    try (var body = connection.getInputStream()) {
      var certificate = (X509Certificate) connection.getServerCertificates()[0];
      JsonNode answer = new ObjectMapper().readTree(body);
      assertThat(answer.at("/response/allowed").asBoolean()).isFalse();
      assertThat(answer.at("/response/status/message").asText()).startsWith(problem);
      return certificate.getSerialNumber().toString(16);
    } finally {
      connection.disconnect();
    }
  }
}
