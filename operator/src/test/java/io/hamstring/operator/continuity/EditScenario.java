package io.hamstring.operator.continuity;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.spec.NewGroupEntries;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.PipelineIdentity;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.telemetry.KafkaFacts;
import io.hamstring.operator.telemetry.KnownStageState;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.TopicRetention;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Judges edits against a Kafka cluster in memory, which reveals only what the rules ask for. */
abstract class EditScenario {

  static final Instant NOW = Instant.parse("2026-03-01T00:00:00Z");
  static final String BETWEEN = "pipeline-custom_to_custom-totals";
  static final String PARSE = stage("name: parse, group: parse, inputs: {topics: [in]}", "Parse");
  static final String TOTALS =
      stage(
          "name: totals, group: totals, inputs: {stages: [parse]}, outputs: {topics: [out]}",
          "Totals");

  private static final Pattern ANNOTATION = Pattern.compile("hamstring.io/new-group=(\\S+)$");

  final Map<String, Map<Partition, Long>> offsets = new HashMap<>();
  final Map<String, KafkaFacts.Topic> topics = new HashMap<>();
  final Map<String, TopicRetention> retentions = new HashMap<>();
  final List<Pipeline> others = new ArrayList<>();
  List<RunningStage> running = List.of();
  Set<String> stateful = Set.of();
  String annotation = "";
  List<String> used = List.of();

  /** What Kafka answers instead of the facts, or null. */
  Answer outage;

  static String stage(String fields, String className) {
    return "{%s, type: custom, processor: {className: a.%s}}".formatted(fields, className);
  }

  static String spec(String... stages) {
    return "kafka: {bootstrapServers: 'kafka:9092'}\nstages: [%s]\n"
        .formatted(String.join(", ", stages));
  }

  static String withKafka(String fields, String spec) {
    return spec.replace("9092'", "9092', " + fields);
  }

  static Pipeline pipeline(String name, String spec) {
    var resolved =
        SpecResolver.resolve(TestSpecs.tree(spec), new PipelineIdentity("shop", name, name));
    return resolved.pipeline().orElseThrow(() -> new AssertionError(resolved.message()));
  }

  void fill(String... names) {
    List.of(names).forEach(name -> topics.put(name, new KafkaFacts.Topic(true, NOW)));
  }

  void commit(String group, String topic) {
    commit(group, new Partition(topic, 0), 10);
  }

  void commit(String group, Partition partition, long offset) {
    offsets.computeIfAbsent(group, _ -> new HashMap<>()).put(partition, offset);
  }

  /** Lets the stages of this spec run. Those that are suspended have never had workers. */
  void run(String spec) {
    var pipeline = pipeline("orders", spec);
    running =
        pipeline.stages().stream()
            .map(
                stage -> {
                  var isActive = !pipeline.isSuspended(stage);
                  var withOffsets = offsets.getOrDefault(stage.group(), Map.of()).keySet();
                  var known =
                      new KnownStageState(
                          isActive, Set.copyOf(withOffsets), stateful.contains(stage.name()));
                  return new RunningStage(stage, known, isActive ? 1 : 0);
                })
            .toList();
  }

  /** Applies a spec that must be accepted. */
  void apply(String spec) {
    assertAccepted(spec);
    used = rules(spec).confirmationsAfterwards().used();
    run(spec);
  }

  Continuity rules(String spec) {
    var annotations = PipelineAnnotations.of(Map.of(PipelineAnnotations.NEW_GROUP, annotation));
    return new Continuity(
        new Edit(
            pipeline("orders", spec),
            running,
            NewGroupEntries.of(annotations, used),
            others::stream));
  }

  Verdict judge(String spec) {
    return rules(spec).judge(query -> outage != null ? outage : new Answer.Known(factsFor(query)));
  }

  private KafkaFacts factsFor(KafkaFacts.Query query) {
    var found = new HashMap<>(topics);
    found.keySet().retainAll(query.topics());
    var settings = new HashMap<>(retentions);
    settings.keySet().retainAll(found.keySet());
    var committed =
        query.groups().stream()
            .collect(
                Collectors.toMap(
                    Function.identity(), group -> offsets.getOrDefault(group, Map.of())));
    return new KafkaFacts(committed, found, settings, NOW);
  }

  void assertAccepted(String spec) {
    assertThat(judge(spec)).isEqualTo(new Verdict.Accept());
  }

  String refusalOf(String spec) {
    var verdict = judge(spec);
    assertThat(verdict).isInstanceOf(Verdict.Refuse.class);
    return String.join("; ", ((Verdict.Refuse) verdict).problems());
  }

  /** Sets the annotation that a message ends with, which must let the spec through. */
  void confirmAsPrinted(String message, String spec) {
    var printed = ANNOTATION.matcher(message);
    assertThat(printed.find()).as(message).isTrue();
    annotation = printed.group(1);
    assertAccepted(spec);
  }
}
