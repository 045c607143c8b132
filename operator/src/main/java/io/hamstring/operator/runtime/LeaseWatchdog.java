package io.hamstring.operator.runtime;

import io.fabric8.kubernetes.client.http.AsyncBody.Consumer;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfiguration;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Detects that the operator has acquired the leader election Lease but has not renewed it in time.
 * The leader election of fabric8 7.9.0 checks its deadline only between requests. Without this
 * class, a leader that is cut off from the API server would stay active for minutes, and write
 * outdated data when the network recovers.
 */
public final class LeaseWatchdog implements Interceptor, AutoCloseable {

  private static final Duration LIMIT =
      LeaderElectionConfiguration.LEASE_DURATION_DEFAULT_VALUE.minusSeconds(1);

  private final TaskThread thread = new TaskThread("lease-watchdog");
  private final AtomicLong renewals = new AtomicLong();
  private final AtomicReference<Write> latestWrite = new AtomicReference<>();
  private final Runnable onExpiry;
  private final LongSupplier nanoTime;
  private final BiConsumer<Runnable, Duration> timer;

  private record Write(String body, long sentAt) {

    boolean repeats(Write earlier) {
      return earlier != null && body != null && body.equals(earlier.body);
    }
  }

  public LeaseWatchdog(Runnable onExpiry) {
    this.onExpiry = onExpiry;
    this.nanoTime = System::nanoTime;
    this.timer = thread::schedule;
  }

  LeaseWatchdog(Runnable onExpiry, LongSupplier nanoTime, BiConsumer<Runnable, Duration> timer) {
    this.onExpiry = onExpiry;
    this.nanoTime = nanoTime;
    this.timer = timer;
  }

  /**
   * Records when a Lease write was first sent. A retry does not update this time, because the retry
   * sends the same {@code renewTime}. The other candidates compute the Lease's expiry from that
   * field.
   */
  @Override
  public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
    if (writesLease(request)) {
      var write = new Write(request.bodyString(), nanoTime.getAsLong());
      latestWrite.updateAndGet(known -> write.repeats(known) ? known : write);
    }
  }

  @Override
  public void after(
      HttpRequest request, HttpResponse<?> response, Consumer<List<ByteBuffer>> consumer) {
    if (response.isSuccessful() && writesLease(request)) {
      long renewal = renewals.incrementAndGet();
      var left = LIMIT.minusNanos(nanoTime.getAsLong() - latestWrite.get().sentAt());
      timer.accept(
          () -> expireUnlessRenewedAfter(renewal), left.isNegative() ? Duration.ZERO : left);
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
