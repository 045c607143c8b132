package io.hamstring.operator.kafka;

import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.RequiredTopic;
import io.hamstring.operator.spec.SortedChains;
import io.hamstring.operator.telemetry.TopicRetention;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a pipeline's sorted chains require of their topics.
 *
 * @param timed the topics between the stages, which must keep the records' timestamps
 * @param sortInputs the input topic of a sort, by each of its output topics. A record keeps its
 *     partition number, so the output requires at least as many partitions.
 */
public record SortedTopics(Set<String> timed, Map<String, String> sortInputs) {

  public static final SortedTopics NONE = new SortedTopics(Set.of(), Map.of());

  static SortedTopics of(Pipeline pipeline) {
    var chains = SortedChains.of(pipeline);
    var inputs = new HashMap<String, String>();
    chains.sorts().stream()
        .filter(sort -> !sort.isDraining())
        .forEach(
            sort ->
                sort.outputTopics()
                    .forEach(output -> inputs.put(output, sort.inputTopics().getFirst())));
    return new SortedTopics(chains.timedTopics(), Map.copyOf(inputs));
  }

  /**
   * The topics, with the partition count of its input for each output of a sort. An output is left
   * out while that count is unknown, because the operator may not be allowed to add partitions.
   *
   * @param partitions the partition count of an existing topic
   * @param isMissing whether Kafka has answered that the topic does not exist
   */
  public List<RequiredTopic> sized(
      List<RequiredTopic> managed,
      Function<String, Optional<Integer>> partitions,
      Predicate<String> isMissing) {
    if (sortInputs.isEmpty()) {
      return managed;
    }
    var bySpec =
        managed.stream().collect(Collectors.toMap(RequiredTopic::name, RequiredTopic::partitions));
    return managed.stream()
        .flatMap(
            topic ->
                required(topic.name(), bySpec, partitions, isMissing)
                    .map(topic::withPartitions)
                    .stream())
        .toList();
  }

  private Optional<Integer> required(
      String topic,
      Map<String, Integer> bySpec,
      Function<String, Optional<Integer>> partitions,
      Predicate<String> isMissing) {
    var input = sortInputs.get(topic);
    if (input == null) {
      return Optional.ofNullable(bySpec.get(topic));
    }
    var ofInput =
        isMissing.test(input)
            ? required(input, bySpec, partitions, isMissing)
            : partitions.apply(input);
    return ofInput.map(count -> Math.max(count, bySpec.getOrDefault(topic, 0)));
  }

  /** Why a chain cannot use this existing topic, with the remedy; empty if it can. */
  public Optional<String> problemOf(
      String topic, Function<String, Optional<Integer>> partitions, boolean usesAppendTime) {
    if (usesAppendTime && timed.contains(topic)) {
      return Optional.of(TopicRetention.describeAppendTime(topic));
    }
    var input = sortInputs.get(topic);
    int required = input == null ? 0 : partitions.apply(input).orElse(0);
    return partitions
        .apply(topic)
        .filter(count -> count < required)
        .map(
            count ->
                ("topic %s has %d partitions, but the sort writes to all %d partition numbers of its"
                        + " input %s; add the partitions with kafka-topics.sh. This moves the keys of"
                        + " other producers of the topic")
                    .formatted(topic, count, required, input));
  }
}
