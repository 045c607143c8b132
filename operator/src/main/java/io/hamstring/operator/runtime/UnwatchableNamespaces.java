package io.hamstring.operator.runtime;

import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.health.InformerHealthIndicator;
import io.javaoperatorsdk.operator.health.Status;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the namespaces that the operator should watch and cannot, for example because a RoleBinding
 * is missing. It reports them in the log and with {@code hamstring_operator_unwatched_namespace}.
 */
public final class UnwatchableNamespaces implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(UnwatchableNamespaces.class);

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

  /** The client renews each watch every few minutes and is unhealthy for a second or two. */
  private static final int CHECKS_IN_A_ROW = 3;

  private final Operator operator;
  private final TaskThread thread = new TaskThread("unwatchable-namespaces");

  // Used by the thread only: failed checks in a row of each informer.
  private Map<InformerHealthIndicator, Integer> failures = Map.of();

  private volatile Set<String> unwatchable = Set.of();

  private UnwatchableNamespaces(Operator operator) {
    this.operator = operator;
  }

  /**
   * @param namespaces namespaces to watch; empty for all
   */
  public static UnwatchableNamespaces start(
      Operator operator, Set<String> namespaces, MeterRegistry registry) {
    var watched = new UnwatchableNamespaces(operator);
    for (var namespace :
        namespaces.isEmpty() ? Set.of(Constants.WATCH_ALL_NAMESPACES) : namespaces) {
      Gauge.builder(
              "hamstring_operator_unwatched_namespace",
              () -> watched.unwatchable.contains(namespace) ? 1 : 0)
          .description("1 while the operator cannot watch this namespace")
          .tag("namespace", namespaces.isEmpty() ? "*" : namespace)
          .register(registry);
    }
    watched.thread.repeat(watched::check, CHECK_INTERVAL, CHECK_INTERVAL);
    return watched;
  }

  public Stream<InformerHealthIndicator> informers() {
    return operator.getRegisteredControllers().stream()
        .flatMap(
            controller ->
                controller
                    .getControllerHealthInfo()
                    .informerEventSourceHealthIndicators()
                    .values()
                    .stream())
        .flatMap(
            source ->
                ((Map<?, ?>) source.informerHealthIndicators())
                    .values().stream().map(InformerHealthIndicator.class::cast));
  }

  /** Whether the operator has read all objects of at least one namespace. */
  public boolean isAnySynced() {
    return syncedByNamespace().containsValue(true);
  }

  /** The namespaces whose objects the operator has not read so far; empty if it has read none. */
  public Optional<Set<String>> unsynced() {
    var synced = new HashMap<>(syncedByNamespace());
    boolean isAnySynced = synced.values().removeIf(Boolean::booleanValue);
    return isAnySynced ? Optional.of(synced.keySet()) : Optional.empty();
  }

  private Map<String, Boolean> syncedByNamespace() {
    return informers()
        .collect(
            Collectors.toMap(
                InformerHealthIndicator::getTargetNamespace,
                InformerHealthIndicator::hasSynced,
                Boolean::logicalAnd));
  }

  @SuppressWarnings("removal") // The status of an informer ignores an interrupted watch.
  private void check() {
    var now = new HashMap<InformerHealthIndicator, Integer>();
    informers()
        .filter(informer -> informer.getStatus() != Status.HEALTHY || !informer.isWatching())
        .forEach(informer -> now.put(informer, failures.getOrDefault(informer, 0) + 1));
    failures = now;
    var before = unwatchable;
    unwatchable =
        now.entrySet().stream()
            .filter(failing -> failing.getValue() >= CHECKS_IN_A_ROW)
            .map(failing -> failing.getKey().getTargetNamespace())
            .collect(Collectors.toUnmodifiableSet());
    for (var namespace : unwatchable) {
      if (!before.contains(namespace)) {
        LOG.error(
            "The operator cannot watch {}, so it misses changes of pipelines there. Either its"
                + " service account lacks permissions (see the API server's answers above) or the"
                + " API server does not answer. The operator keeps trying.",
            named(namespace));
      }
    }
    for (var namespace : before) {
      if (!unwatchable.contains(namespace)) {
        LOG.info("resumed watching {} after an earlier failure", named(namespace));
      }
    }
  }

  private static String named(String namespace) {
    return namespace.equals(Constants.WATCH_ALL_NAMESPACES)
        ? "the whole cluster"
        : "namespace " + namespace;
  }

  @Override
  public void close() {
    thread.close();
  }
}
