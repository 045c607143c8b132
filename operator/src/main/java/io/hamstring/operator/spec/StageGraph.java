package io.hamstring.operator.spec;

import static java.util.Objects.requireNonNullElse;

import io.hamstring.api.v1alpha1.StageSpec;
import io.hamstring.api.v1alpha1.StageSpec.LookupTableSpec;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.names.MonitoringTopics;
import io.hamstring.contract.names.TopicNames;
import io.hamstring.contract.settings.WorkerSettings.Output;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** The stages of a pipeline and the topics that connect them. */
record StageGraph(List<Node> nodes, String prefix) {

  /**
   * @param prefix prefix of the topics that the spec does not name, or null
   */
  static StageGraph of(List<StageSpec> stages, String prefix) {
    var start = prefix == null ? "" : prefix;
    var nodes = new ArrayList<Node>();
    for (int i = 0; i < stages.size(); i++) {
      var type = StageType.valueOf(stages.get(i).type.name());
      nodes.add(new Node(i, stages.get(i), type, start));
    }
    return new StageGraph(List.copyOf(nodes), start);
  }

  record Node(int index, StageSpec spec, StageType type, String topicPrefix) {

    String name() {
      return spec.name;
    }

    String path() {
      return "spec.stages[" + index + "]";
    }

    String topicName() {
      return spec.topicName == null ? name() : spec.topicName;
    }

    String groupIn(PipelineIdentity pipeline) {
      return spec.group == null
          ? Incarnation.consumerGroup(pipeline.namespace(), pipeline.name(), name())
          : spec.group;
    }

    List<String> inputStages() {
      return spec.inputs == null ? List.of() : requireNonNullElse(spec.inputs.stages, List.of());
    }

    /** The input topics in the spec, or the default ones of the stage type. */
    List<String> namedInputs() {
      if (spec.inputs != null && spec.inputs.topics != null && !spec.inputs.topics.isEmpty()) {
        return spec.inputs.topics;
      }
      return switch (type) {
        case LOGSERVER -> List.of(TopicNames.sensorInput("dns"));
        case MONITORING -> MonitoringTopics.all().stream().map(topicPrefix::concat).toList();
        default -> List.of();
      };
    }

    List<String> namedOutputs() {
      return spec.outputs == null ? List.of() : requireNonNullElse(spec.outputs.topics, List.of());
    }

    List<LookupTableSpec> lookupTables() {
      return requireNonNullElse(spec.lookupTables, List.of());
    }

    boolean hasLookupTable(String topic) {
      return lookupTables().stream().anyMatch(table -> topicOf(table).equals(topic));
    }

    static String topicOf(LookupTableSpec table) {
      return requireNonNullElse(table.topic, table.name);
    }

    /** Whether the stage writes to a database, a webhook or a file instead of a topic. */
    boolean deliversOutsideKafka() {
      return type == StageType.SQL
          || type == StageType.ALERTER
              && spec.processor == null
              && ImplicitStages.delivers(spec.config);
    }

    StageType outputReader() {
      return StageType.valueOf(spec.outputs.readBy.name());
    }

    Optional<String> deadLetterTopic() {
      return Optional.ofNullable(spec.onPoison.deadLetterTopic);
    }

    boolean hasDeadLetterTopic(String topic) {
      return topic.equals(spec.onPoison.deadLetterTopic);
    }
  }

  Optional<Node> named(String name) {
    return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
  }

  List<String> inputsOf(Node reader) {
    var topics = new LinkedHashSet<>(topicsBetweenStages(reader));
    topics.addAll(reader.namedInputs());
    return List.copyOf(topics);
  }

  List<String> topicsBetweenStages(Node reader) {
    return reader.inputStages().stream()
        .flatMap(name -> named(name).stream())
        .map(writer -> topicBetween(writer, reader))
        .distinct()
        .toList();
  }

  String topicBetween(Node writer, Node reader) {
    return prefix + TopicNames.betweenStages(writer.type(), reader.type(), reader.topicName());
  }

  /** The output topic of an alerter that names none. */
  Optional<String> defaultOutputOf(Node writer) {
    return writer.type() == StageType.ALERTER
            && writer.namedOutputs().isEmpty()
            && !writer.deliversOutsideKafka()
        ? Optional.of(prefix + TopicNames.alerts())
        : Optional.empty();
  }

  /**
   * All output topics of {@code writer}: one for each stage that reads from it, and those in the
   * spec.
   */
  List<Output> outputsOf(Node writer) {
    var outputs = new LinkedHashSet<Output>();
    for (var reader : nodes) {
      if (reader.inputStages().contains(writer.name())) {
        outputs.add(new Output(topicBetween(writer, reader), asPeer(reader.type())));
      }
    }
    writer.namedOutputs().forEach(topic -> outputs.add(new Output(topic, writer.outputReader())));
    defaultOutputOf(writer).ifPresent(topic -> outputs.add(new Output(topic, StageType.CUSTOM)));
    return List.copyOf(outputs);
  }

  /** Whether the topic is among the {@link #outputsOf} the stage. */
  boolean writes(Node writer, String topic) {
    return outputsOf(writer).stream().anyMatch(output -> output.topic().equals(topic));
  }

  /**
   * The type as adjacent stages see it: all generic types count as custom. A writer's image may be
   * older than its reader's type.
   */
  static StageType asPeer(StageType type) {
    return type.isGeneric() ? StageType.CUSTOM : type;
  }

  /** The stages that read a topic of {@code writer}, including its dead-letter topic. */
  List<Node> readersOf(Node writer) {
    var topics = new LinkedHashSet<String>();
    outputsOf(writer).forEach(output -> topics.add(output.topic()));
    writer.deadLetterTopic().ifPresent(topics::add);
    return nodes.stream()
        .filter(
            reader ->
                reader.inputStages().contains(writer.name())
                    || inputsOf(reader).stream().anyMatch(topics::contains))
        .toList();
  }

  /** Whether a stage reads the topic as a lookup table. */
  boolean isLookupTable(String topic) {
    return nodes.stream().anyMatch(node -> node.hasLookupTable(topic));
  }

  /**
   * Whether a writer of the topic requires the output of {@code stage}, through inputs or tables.
   */
  boolean isDownstreamOf(Node stage, String topic) {
    var visited = new HashSet<String>();
    var unvisited = new ArrayDeque<>(List.of(stage));
    while (!unvisited.isEmpty()) {
      var writer = unvisited.remove();
      if (writes(writer, topic)) {
        return true;
      }
      if (visited.add(writer.name())) {
        unvisited.addAll(readersOf(writer));
        for (var output : outputsOf(writer)) {
          nodes.stream()
              .filter(node -> node.hasLookupTable(output.topic()))
              .forEach(unvisited::add);
        }
      }
    }
    return false;
  }
}
