package io.hamstring.operator;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.hamstring.contract.BuildInfo;
import io.hamstring.operator.controller.HamstringPipelineReconciler;
import io.hamstring.operator.controller.OperatorSettings;
import io.hamstring.operator.controller.PipelineController;
import io.hamstring.operator.resources.OwnedResourceCache;
import io.hamstring.operator.resources.ResourceApplier;
import io.hamstring.operator.runtime.CrdVersionCheck;
import io.hamstring.operator.runtime.LivenessCheck;
import io.hamstring.operator.runtime.OperatorHttpServer;
import io.hamstring.operator.runtime.UnwatchableNamespaces;
import io.hamstring.operator.spec.PipelinePolicy;
import io.hamstring.operator.statuspage.runtime.StatusPageServer;
import io.hamstring.operator.webhook.AdmissionReviewHandler;
import io.hamstring.operator.webhook.runtime.ValidatingWebhook;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ConfigurationServiceOverrider;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfigurationBuilder;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.monitoring.micrometer.MicrometerMetrics;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operator as part of a Java program. Stopping it releases everything except the Kubernetes
 * client, which belongs to the caller. Several operators can run in one JVM.
 */
public final class HamstringOperator implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(HamstringOperator.class);

  // A safety net for lost events.
  private static final Duration MAX_RECONCILE_INTERVAL = Duration.ofMinutes(30);

  /**
   * A new operator reconciles all pipelines at once. The framework's 50 threads would leave its
   * polls so little CPU time that Kafka seems unreachable.
   */
  private static final int RECONCILE_THREADS = 10;

  private static final String LEASE = "hamstring-operator";

  private final KubernetesClient client;
  private final OperatorSettings settings;
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final CrdVersionCheck crdVersionCheck;
  private final PipelineController pipelines;
  private final Operator operator;
  private OperatorHttpServer http;
  private OperatorHttpServer statusPage;
  private ValidatingWebhook validatingWebhook;
  private UnwatchableNamespaces unwatchable;
  private volatile boolean isLeader;
  private volatile boolean isStopping;

  private HamstringOperator(KubernetesClient client, OperatorSettings settings, Clock clock) {
    this.client = client;
    this.settings = settings;
    new JvmMemoryMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    crdVersionCheck =
        CrdVersionCheck.start(() -> client.raw(CrdVersionCheck.OPENAPI_PATH), registry);
    pipelines = new PipelineController(client, settings, crdVersionCheck::problem, registry, clock);
    operator = new Operator(this::configure);
    operator.register(
        pipelines.reconciler(),
        controller -> {
          controller
              .withFieldManager(ResourceApplier.FIELD_MANAGER)
              .withGenerationAware(false)
              .withOnUpdateFilter(HamstringPipelineReconciler::needsReconcile)
              .withItemStore(OwnedResourceCache.itemStore(settings.namespaces(), client))
              .withReconciliationMaxInterval(MAX_RECONCILE_INTERVAL)
              .withRetry(
                  new GenericRetry()
                      .setInitialInterval(Duration.ofSeconds(1))
                      .setIntervalMultiplier(2)
                      .setMaxInterval(Duration.ofMinutes(1).toMillis())
                      .withoutMaxAttempts());
          if (!settings.namespaces().isEmpty()) {
            controller.settingNamespaces(settings.namespaces());
          }
        });
  }

  /**
   * Starts the operator and returns when it runs. With leader election, it manages pipelines once
   * it has the lease, and the JVM ends if the lease is lost.
   */
  public static HamstringOperator start(KubernetesClient client, OperatorSettings settings) {
    return start(client, settings, Clock.systemUTC());
  }

  public static HamstringOperator start(
      KubernetesClient client, OperatorSettings settings, Clock clock) {
    var operator = new HamstringOperator(client, settings, clock);
    try {
      operator.begin();
    } catch (RuntimeException failed) {
      operator.close();
      throw failed;
    }
    return operator;
  }

  private void configure(ConfigurationServiceOverrider overrider) {
    overrider
        .withKubernetesClient(client)
        .withCloseClientOnStop(false)
        .withConcurrentReconciliationThreads(RECONCILE_THREADS)
        .withUseSSAToPatchPrimaryResource(true)
        .withMetrics(frameworkMetrics(registry))
        // The operator never changes cached objects, and each poll reads every Deployment.
        .withCloneSecondaryResourcesWhenGettingFromCache(false)
        // Keep trying to watch a namespace without permissions, and start with the others.
        .withStopOnInformerErrorDuringStartup(false)
        .withCacheSyncTimeout(Duration.ofSeconds(15))
        .withReconciliationTerminationTimeout(Duration.ofSeconds(5));
    if (isElected()) {
      overrider.withLeaderElectionConfiguration(
          LeaderElectionConfigurationBuilder.aLeaderElectionConfiguration(LEASE)
              .withLeaseNamespace(settings.namespace())
              .withIdentity(settings.leaseHolder())
              .withLeaderCallbacks(
                  new LeaderCallbacks(this::onLeaseWon, this::onLeaseLost, this::onNewLeader))
              .build());
    }
  }

  /**
   * The framework's metrics, without series per pipeline, which would remain after its deletion.
   * The successor of this class renames the series that alerts and dashboards query.
   */
  @SuppressWarnings("removal")
  public static Metrics frameworkMetrics(MeterRegistry registry) {
    return MicrometerMetrics.withoutPerResourceMetrics(registry);
  }

  private boolean isElected() {
    return !settings.leaseHolder().isEmpty();
  }

  /** While the operator starts or stops, it does not know which pipelines exist. */
  private boolean managesPipelines() {
    return isLeader && !isStopping && operator.getRuntimeInfo().isStarted();
  }

  private void onLeaseWon() {
    isLeader = true;
    if (validatingWebhook != null) {
      validatingWebhook.onLeaseWon();
    }
  }

  private void onNewLeader(String leader) {
    if (leader != null && !leader.isEmpty() && !leader.equals(settings.leaseHolder())) {
      LOG.atInfo()
          .addKeyValue("lease", settings.namespace() + "/" + LEASE)
          .addKeyValue("leader", leader)
          .log(
              "another pod holds the Lease, so this operator manages no pipelines; if that pod"
                  + " belongs to another Helm release, install each release in its own namespace");
    }
  }

  private void onLeaseLost() {
    if (!isStopping) {
      exitWithoutLease();
    }
  }

  /**
   * Ends the JVM at once, because nothing else stops this operator's writes before the next leader
   * starts.
   */
  static void exitWithoutLease() {
    LOG.error("lost the leader lease; the operator exits, so that only the new leader writes");
    Runtime.getRuntime().halt(1);
  }

  private void begin() {
    LOG.atInfo()
        .addKeyValue("version", BuildInfo.CURRENT.version())
        .addKeyValue("commit", BuildInfo.CURRENT.commit())
        .log("starting the Hamstring operator");
    isLeader = !isElected();
    settings
        .policy()
        .warnings(System.getProperty(PipelinePolicy.ALLOWED_URLS_PROPERTY, ""))
        .forEach(LOG::warn);
    if (settings.webhook().isOn()) {
      // Replicas that are not the leader answer, too.
      validatingWebhook =
          new ValidatingWebhook(
              client,
              settings.webhook(),
              new AdmissionReviewHandler(pipelines::ownersOfNames, settings.policy()),
              () -> isLeader,
              Clock.systemUTC());
    }
    unwatchable = UnwatchableNamespaces.start(operator, settings.namespaces(), registry);
    pipelines.reportCoverage(() -> managesPipelines() ? unwatchable.unsynced() : Optional.empty());
    var liveness = new LivenessCheck(unwatchable::informers, pipelines::longestRunningTask);
    http =
        OperatorHttpServer.start(
            settings.httpServer(),
            () -> isStopping || !operator.getRuntimeInfo().isStarted() || liveness.isLive(),
            this::isReady,
            registry::scrape);
    if (settings.statusPagePort().isPresent()) {
      statusPage =
          StatusPageServer.start(
              settings.statusPagePort().getAsInt(),
              () -> managesPipelines() ? Optional.of(pipelines.views()) : Optional.empty());
    }
    operator.start();
  }

  /**
   * Whether the operator has started and has read the resources of the cluster. A replica that
   * waits for the leader lease is ready, too. It stays ready if a watch ends, because the webhook
   * works.
   */
  private boolean isReady() {
    var info = operator.getRuntimeInfo();
    return info.isStarted()
        && unwatchable.isAnySynced()
        && (validatingWebhook == null || validatingWebhook.isReady());
  }

  /** The port of the webhook; empty if it is disabled. */
  public OptionalInt webhookPort() {
    return validatingWebhook == null
        ? OptionalInt.empty()
        : OptionalInt.of(validatingWebhook.port());
  }

  /** The port of {@code /livez}, {@code /readyz} and {@code /metrics}. */
  public int httpPort() {
    return http.uri().getPort();
  }

  /** The address of the status page; empty if it is disabled. */
  public Optional<URI> statusPage() {
    return Optional.ofNullable(statusPage).map(OperatorHttpServer::uri);
  }

  /** Stops the operator. Pipelines and their workers continue. */
  @Override
  public void close() {
    isStopping = true;
    operator.stop();
    pipelines.close();
    releaseLease();
    crdVersionCheck.close();
    if (unwatchable != null) {
      unwatchable.close();
    }
    if (validatingWebhook != null) {
      validatingWebhook.close();
    }
    if (http != null) {
      http.close();
    }
    if (statusPage != null) {
      statusPage.close();
    }
    registry.close();
  }

  /** Releases the lease, so that the next leader does not wait until it expires. */
  private void releaseLease() {
    if (!isElected()) {
      return;
    }
    try {
      var lease = client.leases().inNamespace(settings.namespace()).withName(LEASE).get();
      if (lease != null && settings.leaseHolder().equals(lease.getSpec().getHolderIdentity())) {
        lease.getSpec().setHolderIdentity("");
        lease.getSpec().setLeaseDurationSeconds(1);
        client.resource(lease).lockResourceVersion().update();
      }
    } catch (KubernetesClientException unanswered) {
      LOG.atWarn()
          .setCause(unanswered)
          .log(
              "cannot release the leader Lease; the next leader must wait for the Lease to"
                  + " expire");
    }
  }
}
