package io.hamstring.operator.spec;

import io.hamstring.api.v1alpha1.KafkaSpec.TopicsSpec;
import io.hamstring.contract.names.MonitoringTopics;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.operator.spec.RequiredTopic.Growth;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Lists the topics of a valid spec, and decides what the operator is allowed to do with each. */
record TopicResolver(StageGraph graph, TopicsSpec spec, Map<String, String> config) {

  private static final Duration TABLE_COMPACTION_LAG = Duration.ofHours(1);

  /**
   * The limits for topics that carry event time. A backlog can be of any age; Kafka 3 would replace
   * {@code Long.MAX_VALUE} with the brokers' {@code message.timestamp.difference.max.ms}. The limit
   * for the future is that of a sort, because one later record keeps Kafka from deleting the log.
   */
  private static final Map<String, String> TIMESTAMP_LIMITS =
      Map.of(
          "message.timestamp.before.max.ms", Long.toString(Long.MAX_VALUE - 1),
          "message.timestamp.after.max.ms", Long.toString(Duration.ofHours(1).toMillis()));

  /**
   * The topics that the operator can create, sorted by name. A lookup table's topic is included
   * only if a stage writes to it. Otherwise, a misspelled name would create an empty table.
   *
   * @param auditTopic null if the pipeline has none
   */
  List<RequiredTopic> resolve(String auditTopic, List<PipelineStage> stages) {
    var own = new HashSet<String>();
    var read = new HashSet<String>();
    var tables = new HashSet<String>();
    var outputs = new HashSet<String>();
    var deadLetters = new HashSet<String>();
    var inputsByOutput = new HashMap<String, Set<String>>();
    for (var node : graph.nodes()) {
      var inputs = graph.inputsOf(node);
      own.addAll(graph.topicsBetweenStages(node));
      read.addAll(inputs);
      node.deadLetterTopic().ifPresent(deadLetters::add);
      graph.outputsOf(node).forEach(output -> outputs.add(output.topic()));
      node.lookupTables().forEach(table -> tables.add(StageGraph.Node.topicOf(table)));
      Stream.concat(
              graph.outputsOf(node).stream().map(Output::topic), node.deadLetterTopic().stream())
          .forEach(
              topic -> inputsByOutput.computeIfAbsent(topic, _ -> new HashSet<>()).addAll(inputs));
    }
    var names = new TreeSet<>(read);
    names.removeAll(tables);
    names.addAll(inputsByOutput.keySet());
    if (auditTopic != null) {
      names.add(auditTopic);
    }
    var pipelineInputs = List.copyOf(new TreeSet<>(read));
    var chains = new SortedChains(stages);
    var sortInputs = chains.sorts().stream().flatMap(sort -> sort.inputTopics().stream()).toList();
    var stamped =
        stages.stream()
            .filter(stage -> stage.inputTopics().stream().anyMatch(stage::setsTimestampOf))
            .flatMap(stage -> stage.outputTopics().stream())
            .toList();
    var withFieldTimestamps = new TopicFlow(stages).downstreamOf(stamped);
    var timed = new HashSet<>(chains.timedTopics());
    timed.addAll(withFieldTimestamps);
    return names.stream()
        .map(
            name ->
                tables.contains(name)
                    ? ofLookupTable(
                        name, settings(timed.contains(name)), read.contains(name), pipelineInputs)
                    : new RequiredTopic(
                        name,
                        partitions(name),
                        spec.replicationFactor.shortValue(),
                        settings(timed.contains(name)),
                        growth(own.contains(name), sortInputs.contains(name)),
                        read.contains(name) || outputs.contains(name)
                            ? upstreamOf(name, inputsByOutput)
                            : List.of(),
                        pipelineInputs,
                        deadLetters.contains(name),
                        withFieldTimestamps.contains(name)))
        .toList();
  }

  private Map<String, String> settings(boolean carriesEventTime) {
    var settings = new HashMap<>(config);
    if (carriesEventTime) {
      settings.put("message.timestamp.type", "CreateTime");
      TIMESTAMP_LIMITS.forEach(settings::putIfAbsent);
    }
    return settings;
  }

  /**
   * A table's topic is compacted, with a delay that lets a slow worker read each update. If it is
   * also an input, it retains all records instead, so that neither of its readers misses one.
   */
  private RequiredTopic ofLookupTable(
      String name, Map<String, String> common, boolean isInput, List<String> pipelineInputs) {
    var settings = new HashMap<>(common);
    if (isInput) {
      settings.putAll(
          Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1"));
    } else {
      settings.put("cleanup.policy", "compact");
      // Kafka rejects a minimum above the maximum.
      long maxLag =
          Optional.ofNullable(config.get("max.compaction.lag.ms"))
              .filter(text -> text.matches("\\d{1,18}"))
              .map(Long::parseLong)
              .orElse(Long.MAX_VALUE);
      settings.putIfAbsent(
          "min.compaction.lag.ms",
          Long.toString(Math.min(maxLag, TABLE_COMPACTION_LAG.toMillis())));
    }
    return new RequiredTopic(
        name,
        spec.partitions,
        spec.replicationFactor.shortValue(),
        settings,
        Growth.FORBIDDEN_FOR_LOOKUP_TABLE,
        List.of(),
        pipelineInputs,
        /* holdsDeadLetters= */ false,
        /* hasFieldTimestamps= */ false);
  }

  private Growth growth(boolean isBetweenStages, boolean isInputOfSort) {
    if (Boolean.TRUE.equals(spec.growExisting)) {
      return Growth.ALLOWED;
    }
    if (!isBetweenStages) {
      return Growth.FORBIDDEN;
    }
    return isInputOfSort ? Growth.FORBIDDEN_FOR_STATE : Growth.UNLESS_READ_WITH_STATE;
  }

  /**
   * The partition count for a new topic. Each table of HAMSTRING's monitoring database has its own
   * topic. There are many of these topics, so they get one partition each, as they do in HAMSTRING.
   */
  private int partitions(String topic) {
    return MonitoringTopics.tableOf(topic).isPresent() ? 1 : spec.partitions;
  }

  private static List<String> upstreamOf(String topic, Map<String, Set<String>> inputsByOutput) {
    var upstream = new TreeSet<String>();
    var unvisited = new ArrayDeque<>(List.of(topic));
    while (!unvisited.isEmpty()) {
      for (var input : inputsByOutput.getOrDefault(unvisited.remove(), Set.of())) {
        if (upstream.add(input)) {
          unvisited.add(input);
        }
      }
    }
    return List.copyOf(upstream);
  }
}
