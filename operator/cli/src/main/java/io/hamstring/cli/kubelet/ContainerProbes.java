package io.hamstring.cli.kubelet;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.Probe;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The probes of one container process: first the startup probe, then liveness and readiness probes.
 * Only HTTP probes are sent; others count as successful. Used only on the kubelet's thread.
 */
final class ContainerProbes {

  private static final Duration EARLY_PERIOD = Duration.ofMillis(150);

  private final HttpClient http;
  private final boolean probesEarly;
  private final Check startup;
  private final Check liveness;
  private final Check readiness;

  ContainerProbes(Container container, String podIp, HttpClient http, boolean probesEarly) {
    this.probesEarly = probesEarly;
    this.http = http;
    startup = new Check(container.getStartupProbe(), container, podIp);
    liveness = new Check(container.getLivenessProbe(), container, podIp);
    readiness = new Check(container.getReadinessProbe(), container, podIp);
  }

  boolean isStarted() {
    return startup.succeeds;
  }

  boolean isReady() {
    return startup.succeeds && readiness.succeeds;
  }

  /** Whether the container must be restarted because a startup or liveness probe failed. */
  boolean requireRestart() {
    return (isStarted() ? liveness : startup).hasFailed();
  }

  /** Evaluates responses, and sends the probes that are due. */
  void update(Instant now) {
    if (isStarted()) {
      liveness.update(now);
      readiness.update(now);
    } else {
      startup.update(now);
    }
  }

  /** Returns whether {@code uri} responds successfully within {@code timeout}. Does not wait. */
  static CompletableFuture<Boolean> probe(HttpClient http, URI uri, Duration timeout) {
    var request =
        HttpRequest.newBuilder(uri)
            .timeout(timeout)
            .header("User-Agent", "kube-probe/local")
            .build();
    // The timeout of the request covers only the headers. The body may never end.
    var pending = http.sendAsync(request, HttpResponse.BodyHandlers.discarding());
    return pending
        .copy()
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((response, failure) -> pending.cancel(true))
        .handle((response, failure) -> failure == null && response.statusCode() / 100 < 4);
  }

  /** One probe and its latest results. */
  private final class Check {
    private final Probe probe;
    private final URI uri;
    private Instant nextAt = Instant.EPOCH;
    private CompletableFuture<Boolean> pending;
    private boolean succeeds;
    private int failures;
    private Instant sentAt = Instant.EPOCH;

    /** Whether the pending probe was due. The failure of an early one does not count. */
    private boolean wasDue;

    private Check(Probe probe, Container container, String podIp) {
      this.probe = probe;
      succeeds = probe == null || probe.getHttpGet() == null;
      uri = succeeds ? null : uri(probe.getHttpGet(), container, podIp);
    }

    private static URI uri(HTTPGetAction get, Container container, String podIp) {
      var number =
          container.getPorts().stream()
              .filter(named -> Objects.equals(named.getName(), get.getPort().getStrVal()))
              .map(ContainerPort::getContainerPort)
              .findFirst()
              .orElseGet(get.getPort()::getIntVal);
      return URI.create("http://" + podIp + ":" + number + get.getPath());
    }

    private void update(Instant now) {
      if (uri == null) {
        return;
      }
      if (pending != null && pending.isDone()) {
        var isSuccess = pending.join();
        pending = null;
        failures = isSuccess ? 0 : failures + (wasDue ? 1 : 0);
        succeeds = isSuccess || succeeds && !hasFailed();
      }
      boolean isDue = !now.isBefore(nextAt);
      boolean isEarly = probesEarly && !succeeds && now.isAfter(sentAt.plus(EARLY_PERIOD));
      if (pending == null && (isDue || isEarly)) {
        wasDue = isDue;
        sentAt = now;
        if (isDue) {
          nextAt = now.plusSeconds(Objects.requireNonNullElse(probe.getPeriodSeconds(), 10));
        }
        var seconds = Objects.requireNonNullElse(probe.getTimeoutSeconds(), 1);
        pending = probe(http, uri, Duration.ofSeconds(seconds));
      }
    }

    private boolean hasFailed() {
      return failures > 0 && failures >= Objects.requireNonNullElse(probe.getFailureThreshold(), 3);
    }
  }
}
