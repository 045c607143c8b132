package io.hamstring.kafka.tables;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaFuture;

/** Combines the admin client's responses for several topics. */
final class AdminFutures {

  private AdminFutures() {}

  static <T> Map<String, T> byTopic(Set<String> topics, Function<String, T> value) {
    return topics.stream().collect(Collectors.toMap(Function.identity(), value));
  }

  /** A copy that can be completed, unlike the client's own futures and their dependents. */
  static <T> CompletableFuture<T> copyOf(KafkaFuture<T> response) {
    var original = response.toCompletionStage().toCompletableFuture();
    return CompletableFuture.allOf(original).thenApply(_ -> original.join());
  }

  static CompletableFuture<Void> allOf(Collection<? extends CompletableFuture<?>> futures) {
    return CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new));
  }

  static boolean hasSucceeded(CompletableFuture<?> response) {
    return response.isDone() && !response.isCompletedExceptionally();
  }
}
