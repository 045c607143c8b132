package io.hamstring.operator.spec;

import static org.assertj.core.api.Assertions.assertThat;

/** Builds specs with sorted chains from the fields of their stages. */
public final class ChainSpecs {

  /** Reads the source topics {@code orders} and {@code payments}. */
  public static final String KEYED =
      "{name: keyed, type: repartition, inputs: {topics: [orders, payments]}}";

  /** Reads {@link #KEYED}. */
  public static final String SORTED = sort("sorted", "inputs: {stages: [keyed]}");

  /** Reads {@link #SORTED}. */
  public static final String READER = custom("reader", "inputs: {stages: [sorted]}");

  public static final String KEYED_TOPIC = "pipeline-repartition_to_sort-sorted";
  public static final String SORTED_TOPIC = "pipeline-sort_to_custom-reader";

  private ChainSpecs() {}

  public static String sort(String name, String fields) {
    return "{name: %s, type: sort, config: {lateness: 30s, late: forward}, %s}"
        .formatted(name, fields);
  }

  public static String custom(String name, String fields) {
    return "{name: %s, type: custom, processor: {className: a.B}, %s}".formatted(name, fields);
  }

  /** The stage with further fields. */
  public static String with(String stage, String fields) {
    return "{" + fields + ", " + stage.substring(1);
  }

  public static String spec(String... stages) {
    return "kafka: {bootstrapServers: 'kafka:9092'}\nstages: [%s]"
        .formatted(String.join(", ", stages));
  }

  public static Pipeline pipeline(String... stages) {
    var resolved = TestSpecs.resolve(spec(stages));
    assertThat(resolved.problems()).isEmpty();
    return resolved.pipeline().orElseThrow();
  }

  public static PipelineStage stageOf(Pipeline pipeline, String name) {
    return pipeline.stages().stream()
        .filter(stage -> stage.name().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
