package io.hamstring.kafka.admin;

import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * How long a repeated read waits for the leader of each partition. Thread-safe.
 *
 * <p>A request continues after its read has stopped waiting. Only a late response makes the next
 * read wait longer, so a leader that stays silent adds no time to the shortest wait.
 */
public final class LeaderWaits {

  static final Duration MIN = Duration.ofSeconds(1);

  /**
   * The longest wait. It allows for a new connection, a leader lookup and three requests at three
   * seconds each.
   */
  public static final Duration MAX = Duration.ofSeconds(20);

  /** The waits that are longer than {@link #MIN}. */
  private final Map<Partition, Duration> longWaits = new ConcurrentHashMap<>();

  /** The partitions for which a request of {@link #ask} is still running. */
  private final Set<Partition> awaited = ConcurrentHashMap.newKeySet();

  public Duration of(Partition partition) {
    return longWaits.getOrDefault(partition, MIN);
  }

  /**
   * Asks the leaders, and returns the requests that have ended within their waits. A partition is
   * skipped while its previous request is running, so that requests do not pile up.
   *
   * @param send sends a request with the timeout {@link #MAX} for each of the given partitions
   */
  <T> Map<Partition, CompletableFuture<T>> ask(
      Set<Partition> partitions,
      Function<Set<Partition>, Map<Partition, CompletableFuture<T>>> send) {
    var free = new HashSet<>(partitions);
    free.removeAll(awaited);
    var requests = new HashMap<>(send.apply(free));
    long sentAt = System.nanoTime();
    awaited.addAll(requests.keySet());
    requests.replaceAll(
        (partition, request) ->
            measure(partition, request).whenComplete((_, _) -> awaited.remove(partition)));
    requests.entrySet().removeIf(one -> !endsInTime(one.getKey(), one.getValue(), sentAt, MIN));
    return requests;
  }

  /**
   * Measures a request that was just sent. Its response sets the partition's wait to twice the time
   * that it took.
   *
   * @return the request's result, available after the wait was updated
   */
  public <T> CompletableFuture<T> measure(Partition partition, CompletableFuture<T> request) {
    long sentAt = System.nanoTime();
    return request.thenApply(
        response -> {
          var twice = Duration.ofNanos(2 * (System.nanoTime() - sentAt));
          if (twice.compareTo(MIN) > 0) {
            longWaits.put(partition, Collections.min(List.of(twice, MAX)));
          } else {
            longWaits.remove(partition);
          }
          return response;
        });
  }

  /**
   * Waits for a request as long as its partition's wait allows, or for {@code least} if that is
   * longer. A leader that misses its wait loses the extension until it responds again.
   */
  public boolean endsInTime(
      Partition partition, CompletableFuture<?> request, long sentAt, Duration least) {
    var wait = of(partition);
    if (endsBy(request, sentAt + Math.max(wait.toNanos(), least.toNanos()))) {
      return true;
    }
    longWaits.remove(partition, wait);
    return false;
  }

  /** Waits for a call until a {@link System#nanoTime} deadline. Returns whether it has ended. */
  public static boolean endsBy(CompletableFuture<?> call, long deadline) {
    long left = Math.max(0, deadline - System.nanoTime());
    // Kafka's futures, and those derived from them, cannot be completed by a timeout.
    var hasEnded = new CompletableFuture<Boolean>();
    call.whenComplete((_, _) -> hasEnded.complete(true));
    return KafkaOffsetReader.await(hasEnded.completeOnTimeout(false, left, TimeUnit.NANOSECONDS));
  }
}
