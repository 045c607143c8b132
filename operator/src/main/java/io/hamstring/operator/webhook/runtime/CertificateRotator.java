package io.hamstring.operator.webhook.runtime;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.operator.webhook.WebhookCertificate;
import io.hamstring.operator.webhook.WebhookSettings;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the webhook's certificate. The leader first adds a new certificate to the
 * ValidatingWebhookConfiguration and then stores it in the Secret. All replicas use the certificate
 * in the Secret from their next check on, so the API server trusts it before it sees it. If two
 * operators believe to be the leader, the resource version of the Secret decides.
 *
 * <p>The certificate is self-signed, because not every cluster has cert-manager.
 */
final class CertificateRotator {

  private static final Logger LOG = LoggerFactory.getLogger(CertificateRotator.class);

  /** A third of the validity, so that there is time to notice failures. */
  private static final Duration RENEW_BEFORE = Duration.ofDays(30);

  private static final int MAX_ATTEMPTS = 5;

  private final KubernetesClient client;
  private final WebhookSettings settings;
  private final Consumer<WebhookCertificate> server;
  private final BooleanSupplier isLeader;
  private volatile Optional<WebhookCertificate> used = Optional.empty();

  CertificateRotator(
      KubernetesClient client,
      WebhookSettings settings,
      Consumer<WebhookCertificate> server,
      BooleanSupplier isLeader) {
    this.client = client;
    this.settings = settings;
    this.server = server;
    this.isLeader = isLeader;
  }

  boolean isReady(Instant now) {
    return used.filter(certificate -> certificate.isValid(settings.names(), now)).isPresent();
  }

  /**
   * Renews the certificate if needed and uses the stored one.
   *
   * @throws KubernetesClientException if the API server rejects a request or fails
   */
  void rotateIfNeeded(Instant now) {
    for (int attempt = 1; !rotate(now) && attempt < MAX_ATTEMPTS; attempt++) {
      LOG.debug("another operator has changed the certificate; reads it again");
    }
  }

  /** Returns false if another operator changed the certificate at the same time. */
  private boolean rotate(Instant now) {
    var secret =
        Optional.ofNullable(
            client.secrets().inNamespace(settings.namespace()).withName(settings.secret()).get());
    var stored = secret.map(Secret::getData).flatMap(WebhookCertificate::fromSecretData);
    var valid = stored.filter(certificate -> certificate.isValid(settings.names(), now));
    // An upgrade may turn the webhook on: the old leader has none, and waits for a ready follower.
    if (isLeader.getAsBoolean() || valid.isEmpty()) {
      try {
        valid = Optional.of(renewIfNeeded(secret, stored, valid, now));
      } catch (KubernetesClientException refused) {
        if (refused.getCode() != HttpURLConnection.HTTP_CONFLICT) {
          throw refused;
        }
        return false;
      }
    }
    if (valid.isPresent() && !valid.equals(used)) {
      server.accept(valid.get());
      used = valid;
      LOG.info("the webhook uses a new TLS {}", valid.get());
    }
    return true;
  }

  /** Returns the certificate to use until the next check. */
  private WebhookCertificate renewIfNeeded(
      Optional<Secret> secret,
      Optional<WebhookCertificate> stored,
      Optional<WebhookCertificate> valid,
      Instant now) {
    var current =
        valid.filter(certificate -> certificate.isValid(settings.names(), now.plus(RENEW_BEFORE)));
    if (current.isPresent()) {
      updateCaBundle(current.get());
      return current.get();
    }
    var next = WebhookCertificate.create(settings.names(), now, stored);
    updateCaBundle(next);
    var changed =
        new SecretBuilder(secret.orElseGet(Secret::new))
            .editOrNewMetadata()
            .withNamespace(settings.namespace())
            .withName(settings.secret())
            .addToLabels("app.kubernetes.io/managed-by", "hamstring-operator")
            .endMetadata()
            .withData(next.toSecretData())
            .build();
    if (secret.isPresent()) {
      client.resource(changed).lockResourceVersion().update();
    } else {
      client.resource(changed).create();
    }
    return valid.orElse(next);
  }

  /** Also repairs the caBundle if somebody else changed it. */
  private void updateCaBundle(WebhookCertificate certificate) {
    var configuration =
        client
            .admissionRegistration()
            .v1()
            .validatingWebhookConfigurations()
            .withName(settings.configuration())
            .get();
    if (configuration == null) {
      LOG.debug(
          "the ValidatingWebhookConfiguration {} does not exist yet", settings.configuration());
      return;
    }
    var bundle = certificate.caBundle();
    var clients = configuration.getWebhooks().stream().map(hook -> hook.getClientConfig()).toList();
    if (!clients.stream().allMatch(config -> bundle.equals(config.getCaBundle()))) {
      clients.forEach(config -> config.setCaBundle(bundle));
      client.resource(configuration).lockResourceVersion().update();
      LOG.atInfo()
          .addKeyValue("configuration", settings.configuration())
          .log("updated the caBundle of the webhook");
    }
  }
}
