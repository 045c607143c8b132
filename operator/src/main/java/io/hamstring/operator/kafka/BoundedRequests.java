package io.hamstring.operator.kafka;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.KafkaFuture;

/**
 * Sends changes to many topics in size-limited batches, so that each topic gets its own result.
 * Kafka rejects a request as a whole if it requires more than 10,000 metadata records.
 *
 * <p>A batch can contain the topics of several pipelines, because a separate request per pipeline
 * would slow down the startup of a large installation.
 *
 * @param size the approximate number of metadata records that a topic's change requires
 * @param request sends one request for these topics
 */
record BoundedRequests(
    ToIntFunction<String> size, Function<List<String>, Map<String, KafkaFuture<Void>>> request) {

  /**
   * The maximum metadata records per request, far below Kafka's limit. A larger topic gets its own
   * request.
   */
  static final int MAX_SIZE = 1_000;

  /**
   * Sends the changes for {@code topics}, the smallest first. If Kafka rejects a request as a
   * whole, each topic in that request is retried separately.
   */
  PartialResults<String, Void> send(Collection<String> topics) {
    var batches = batchesOf(topics);
    var results = await(batches);
    var suspects =
        batches.stream()
            .filter(batch -> batch.size() > 1 && isRejectedAsAWhole(batch, results))
            .flatMap(List::stream)
            .toList();
    var alone = await(suspects.stream().map(List::of).toList());
    suspects.forEach(results.failed()::remove);
    results.succeeded().putAll(alone.succeeded());
    results.failed().putAll(alone.failed());
    return results;
  }

  private List<List<String>> batchesOf(Collection<String> topics) {
    var batches = new ArrayList<List<String>>();
    int room = 0;
    for (var topic : topics.stream().sorted(Comparator.comparingInt(size)).toList()) {
      if (batches.isEmpty() || size.applyAsInt(topic) > room) {
        batches.add(new ArrayList<>());
        room = MAX_SIZE;
      }
      batches.getLast().add(topic);
      room -= size.applyAsInt(topic);
    }
    return batches;
  }

  private PartialResults<String, Void> await(List<List<String>> batches) {
    var asked = new LinkedHashMap<String, KafkaFuture<Void>>();
    batches.forEach(batch -> asked.putAll(request.apply(batch)));
    return PartialResults.awaitAll(asked);
  }

  private static boolean isRejectedAsAWhole(List<String> batch, PartialResults<String, ?> results) {
    return batch.stream()
        .map(results::failureOf)
        .allMatch(failure -> failure.filter(AdminErrorClassifier::mayConcernAllTopics).isPresent());
  }
}
