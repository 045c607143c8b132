package io.hamstring.operator.kafka;

import io.hamstring.operator.telemetry.MaybeUnknownLong;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaFuture;

/** The results of a batched request, in which each key can fail on its own. */
public record PartialResults<K, V>(Map<K, V> succeeded, Map<K, Exception> failed) {

  /** The client's own timeout ends each call. This limit applies only if the client is broken. */
  private static final Duration MAX_WAIT =
      KafkaCluster.MAX_CALL_TIMEOUT.plus(KafkaCluster.CALL_TIMEOUT);

  /** Waits until each result has arrived or timed out. */
  public static <K, V> PartialResults<K, V> awaitAll(Map<K, KafkaFuture<V>> asked) {
    return within(MAX_WAIT, asked);
  }

  private static <K, V> PartialResults<K, V> within(Duration limit, Map<K, KafkaFuture<V>> asked) {
    var results = new PartialResults<K, V>(new LinkedHashMap<>(), new LinkedHashMap<>());
    var deadline = System.nanoTime() + limit.toNanos();
    asked.forEach(
        (key, future) -> {
          try {
            var left = Math.max(0, deadline - System.nanoTime());
            results.succeeded.put(key, future.get(left, TimeUnit.NANOSECONDS));
          } catch (ExecutionException | TimeoutException failure) {
            results.failed.put(key, failure);
          } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            results.failed.put(key, stopping);
          }
        });
    return results;
  }

  public static <K, V> PartialResults<K, V> awaitAll(
      Collection<K> keys, Function<K, KafkaFuture<V>> asked) {
    return awaitAll(keys.stream().collect(Collectors.toMap(Function.identity(), asked)));
  }

  /** Like {@link #awaitAll}, but no thread waits. The result never fails. */
  public static <K, V> CompletableFuture<PartialResults<K, V>> collect(
      Map<K, KafkaFuture<V>> asked) {
    var answers =
        asked.values().stream()
            .map(future -> future.toCompletionStage().toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new);
    return CompletableFuture.allOf(answers)
        .orTimeout(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)
        .handle((all, someFailed) -> within(Duration.ZERO, asked));
  }

  public static <K, V> CompletableFuture<PartialResults<K, V>> collect(
      Collection<K> keys, Function<K, KafkaFuture<V>> asked) {
    return collect(keys.stream().collect(Collectors.toMap(Function.identity(), asked)));
  }

  /** A single result; empty if the request failed. */
  public static <V> CompletableFuture<Optional<V>> collectOne(KafkaFuture<V> asked) {
    return collect(Map.of("", asked)).thenApply(results -> results.of(""));
  }

  /** Waits for a single result; empty if the request failed. */
  public static <V> Optional<V> await(KafkaFuture<V> asked) {
    return awaitAll(Map.of("", asked)).of("");
  }

  /** The same keys, all with this failure, except those that Kafka has denied. */
  public PartialResults<K, V> withAllFailed(Exception failure) {
    var results = new PartialResults<K, V>(new LinkedHashMap<>(), new LinkedHashMap<>());
    succeeded.keySet().forEach(key -> results.failed.put(key, failure));
    failed.forEach(
        (key, own) ->
            results.failed.put(key, AdminErrorClassifier.isNotAuthorized(own) ? own : failure));
    return results;
  }

  public Optional<V> of(K key) {
    return Optional.ofNullable(succeeded.get(key));
  }

  public Optional<Exception> failureOf(K key) {
    return Optional.ofNullable(failed.get(key));
  }

  public String failureMessage(K key) {
    return AdminErrorClassifier.isTimeout(failed.get(key))
        ? MaybeUnknownLong.NO_ANSWER
        : AdminErrorClassifier.messageOf(failed.get(key));
  }

  public MaybeUnknownLong numberOf(K key, ToLongFunction<V> number) {
    return of(key)
        .map(result -> MaybeUnknownLong.of(number.applyAsLong(result)))
        .orElseGet(
            () ->
                MaybeUnknownLong.unknown(
                    failed.containsKey(key) ? failureMessage(key) : "it does not exist"));
  }
}
