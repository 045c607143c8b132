package io.hamstring.operator.spec;

import io.hamstring.contract.names.TopicNames;
import io.hamstring.operator.spec.StageGraph.Node;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks the names of all topics and finds topics with conflicting uses. */
final class TopicValidator {

  private enum TopicUse {
    BETWEEN_STAGES("is the default input topic of '%s'"),
    INPUT("is read by '%s'"),
    OUTPUT("is written by '%s'"),
    DEAD_LETTERS("is the dead-letter topic of '%s'"),
    LOOKUP_TABLE("is a lookup table of '%s'"),
    AUDIT("is the audit topic");

    private final String description;

    TopicUse(String description) {
      this.description = description;
    }

    boolean isCompatibleWith(TopicUse other) {
      if (this == LOOKUP_TABLE || other == LOOKUP_TABLE) {
        // LookupTableValidator reports these conflicts, with their own remedies.
        return true;
      }
      return this != AUDIT
          && other != AUDIT
          && (this == INPUT || other == INPUT || this == other && this != BETWEEN_STAGES);
    }
  }

  private record UsedTopic(String topic, TopicUse use, String stage, String path) {

    String words() {
      return use.description.formatted(stage);
    }

    boolean conflictsWith(UsedTopic other) {
      return !topic.equals(other.topic)
          || !use.isCompatibleWith(other.use)
          || use == TopicUse.INPUT
              && other.use == TopicUse.BETWEEN_STAGES
              && stage.equals(other.stage);
    }
  }

  private final ProblemCollector problems;
  private final Map<String, List<UsedTopic>> byName = new LinkedHashMap<>();

  private TopicValidator(ProblemCollector problems) {
    this.problems = problems;
  }

  static void validate(StageGraph graph, String auditTopic, ProblemCollector problems) {
    var check = new TopicValidator(problems);
    for (var node : graph.nodes()) {
      var nameField = node.spec().topicName == null ? ".name" : ".topicName";
      for (var topic : graph.topicsBetweenStages(node)) {
        check.use(topic, TopicUse.BETWEEN_STAGES, node, nameField);
      }
      check.useAll(node.namedInputs(), TopicUse.INPUT, node, ".inputs.topics");
      graph
          .defaultOutputOf(node)
          .ifPresent(topic -> check.use(topic, TopicUse.OUTPUT, node, ".outputs.topics"));
      check.useAll(node.namedOutputs(), TopicUse.OUTPUT, node, ".outputs.topics");
      node.deadLetterTopic()
          .ifPresent(
              topic -> check.use(topic, TopicUse.DEAD_LETTERS, node, ".onPoison.deadLetterTopic"));
      for (int i = 0; i < node.lookupTables().size(); i++) {
        var table = node.lookupTables().get(i);
        var field = LookupTableValidator.topicField(i, table);
        check.use(Node.topicOf(table), TopicUse.LOOKUP_TABLE, node, field);
      }
    }
    if (auditTopic != null) {
      check.use(new UsedTopic(auditTopic, TopicUse.AUDIT, "", "spec.audit.topic"));
    }
  }

  private void useAll(List<String> topics, TopicUse use, Node node, String field) {
    for (int i = 0; i < topics.size(); i++) {
      use(topics.get(i), use, node, field + "[" + i + "]");
    }
  }

  private void use(String topic, TopicUse use, Node node, String field) {
    use(new UsedTopic(topic, use, node.name(), node.path() + field));
  }

  private void use(UsedTopic used) {
    if (!TopicNames.isValid(used.topic())) {
      problems.add(
          used.path(),
          "results in the topic name '" + used.topic() + "', which Kafka rejects",
          "use a shorter name with letters, digits, '.', '_' and '-'");
      return;
    }
    // Kafka treats '.' and '_' as equal in topic names, because they are equal in metric names.
    var others = byName.computeIfAbsent(used.topic().replace('.', '_'), any -> new ArrayList<>());
    others.stream().filter(used::conflictsWith).findFirst().ifPresent(other -> report(used, other));
    others.add(used);
  }

  private void report(UsedTopic used, UsedTopic other) {
    if (!used.topic().equals(other.topic())) {
      problems.add(
          used.path(),
          "results in the topic name '%s', which Kafka cannot distinguish from '%s'"
              .formatted(used.topic(), other.topic()),
          "use names that differ in more than '.' and '_'");
    } else if (used.use() == TopicUse.BETWEEN_STAGES && other.use() == TopicUse.BETWEEN_STAGES) {
      problems.add(
          used.path(),
          "gives stage '%s' the input topic '%s', which stage '%s' already has"
              .formatted(used.stage(), used.topic(), other.stage()),
          "set a topicName that no other stage of this type has");
    } else {
      problems.add(
          used.path(),
          "uses topic '%s', which %s and %s".formatted(used.topic(), used.words(), other.words()),
          remedy(used, other));
    }
  }

  private static String remedy(UsedTopic used, UsedTopic other) {
    if (used.use() == TopicUse.INPUT && other.use() == TopicUse.BETWEEN_STAGES) {
      return "remove it: inputs.stages already reads it";
    }
    return used.use() == TopicUse.OUTPUT || other.use() == TopicUse.OUTPUT
        ? "add the writing stage to the reader's inputs.stages, or write to another topic"
        : "use another topic";
  }
}
