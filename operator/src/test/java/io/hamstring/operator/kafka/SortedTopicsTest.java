package io.hamstring.operator.kafka;

import static io.hamstring.operator.spec.ChainSpecs.KEYED;
import static io.hamstring.operator.spec.ChainSpecs.KEYED_TOPIC;
import static io.hamstring.operator.spec.ChainSpecs.READER;
import static io.hamstring.operator.spec.ChainSpecs.SORTED;
import static io.hamstring.operator.spec.ChainSpecs.SORTED_TOPIC;
import static io.hamstring.operator.spec.ChainSpecs.pipeline;
import static io.hamstring.operator.spec.ChainSpecs.sort;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.RequiredTopic;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SortedTopicsTest {

  private static final String BETWEEN_SORTS = "pipeline-sort_to_sort-sorted";

  private final Pipeline twoSorts =
      pipeline(
          sort("first", "inputs: {topics: [orders]}"),
          sort("sorted", "inputs: {stages: [first]}"),
          READER);

  private Map<String, Integer> sized(Map<String, Integer> existing, Set<String> unknown) {
    return SortedTopics.of(twoSorts)
        .sized(
            twoSorts.topics(),
            topic -> Optional.ofNullable(existing.get(topic)),
            topic -> !existing.containsKey(topic) && !unknown.contains(topic))
        .stream()
        .collect(Collectors.toMap(RequiredTopic::name, RequiredTopic::partitions));
  }

  @Test
  void theOutputsOfASortGetAtLeastThePartitionsOfItsInput() {
    int bySpec = twoSorts.partitions();

    assertThat(sized(Map.of("orders", 48), Set.of()))
        .isEqualTo(Map.of("orders", bySpec, BETWEEN_SORTS, 48, SORTED_TOPIC, 48));
    assertThat(sized(Map.of("orders", 1), Set.of()).values()).containsOnly(bySpec);
    assertThat(sized(Map.of(), Set.of())).hasSize(3).containsEntry(SORTED_TOPIC, bySpec);
  }

  @Test
  void noOutputIsCreatedWhileThePartitionsOfTheInputAreUnknown() {
    assertThat(sized(Map.of(), Set.of("orders"))).containsOnlyKeys("orders");
  }

  @Test
  void anOutputWithTooFewPartitionsIsAProblem() {
    assertThat(problemOf(SORTED_TOPIC, Map.of(KEYED_TOPIC, 6, SORTED_TOPIC, 3), false))
        .hasValueSatisfying(text -> assertThat(text).contains("has 3 partitions", "all 6"));
    assertThat(problemOf(SORTED_TOPIC, Map.of(KEYED_TOPIC, 6, SORTED_TOPIC, 7), false)).isEmpty();
    assertThat(problemOf(SORTED_TOPIC, Map.of(KEYED_TOPIC, 6), false)).isEmpty();
    assertThat(problemOf(KEYED_TOPIC, Map.of("orders", 6, KEYED_TOPIC, 3), false)).isEmpty();
  }

  @Test
  void appendTimeIsAProblemExceptInASource() {
    assertThat(problemOf(KEYED_TOPIC, Map.of(), true))
        .hasValueSatisfying(text -> assertThat(text).contains("CreateTime"));
    assertThat(problemOf("orders", Map.of(), true)).isEmpty();
  }

  private static Optional<String> problemOf(
      String topic, Map<String, Integer> partitions, boolean usesAppendTime) {
    return SortedTopics.of(pipeline(KEYED, SORTED, READER))
        .problemOf(topic, name -> Optional.ofNullable(partitions.get(name)), usesAppendTime);
  }
}
