package io.hamstring.operator.runtime;

import io.fabric8.kubernetes.client.http.AsyncBody.Consumer;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfiguration;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reports when a client has written a Lease, and then has not renewed it in time. The leader
 * election of fabric8 7.9.0 checks its deadline only between requests. So a leader that is cut off
 * would stay active for minutes, and write its outdated view when its network returns.
 */
public final class LeaseWatchdog implements Interceptor, AutoCloseable {

  private static final Duration LIMIT =
      LeaderElectionConfiguration.LEASE_DURATION_DEFAULT_VALUE.minusSeconds(1);

  private final TaskThread thread = new TaskThread("lease-watchdog");
  private final AtomicLong renewals = new AtomicLong();
  private final Runnable onExpiry;

  public LeaseWatchdog(Runnable onExpiry) {
    this.onExpiry = onExpiry;
  }

  @Override
  public void after(
      HttpRequest request, HttpResponse<?> response, Consumer<List<ByteBuffer>> consumer) {
    if (response.isSuccessful() && writesLease(request)) {
      long renewal = renewals.incrementAndGet();
      thread.schedule(() -> expireUnlessRenewedAfter(renewal), LIMIT);
    }
  }

  private static boolean writesLease(HttpRequest request) {
    return !request.method().equals("GET")
        && request.uri().getPath().contains("/apis/coordination.k8s.io/");
  }

  private void expireUnlessRenewedAfter(long renewal) {
    if (renewals.get() == renewal) {
      onExpiry.run();
    }
  }

  @Override
  public void close() {
    thread.close();
  }
}
