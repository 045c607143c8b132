package io.hamstring.cli.watch;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.operator.resources.ApiErrors;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Retries a local run's API server requests after a timeout, which is the only transient failure
 * that the Kubernetes client does not retry.
 */
public final class ApiRetries {

  private static final Logger LOG = LoggerFactory.getLogger(ApiRetries.class);
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private ApiRetries() {}

  /** Returns the result of an idempotent request, or throws its timeout after two minutes. */
  public static <T> T call(Supplier<T> request) {
    return call(request, LIMIT);
  }

  static <T> T call(Supplier<T> request, Duration limit) {
    long start = System.nanoTime();
    while (true) {
      try {
        return request.get();
      } catch (KubernetesClientException failure) {
        if (!ApiErrors.isTimeout(failure) || System.nanoTime() - start >= limit.toNanos()) {
          throw failure;
        }
        LOG.warn("{}; retrying", ApiErrors.messageOf(failure));
      }
    }
  }
}
