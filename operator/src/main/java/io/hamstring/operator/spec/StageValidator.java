package io.hamstring.operator.spec;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.hamstring.api.v1alpha1.HamstringPipelineSpec;
import io.hamstring.api.v1alpha1.KafkaSpec;
import io.hamstring.contract.DurationFormat;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.MonitoringTopics;
import io.hamstring.operator.spec.StageGraph.Node;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks how the stages are connected, and warns about settings without effect. The API server
 * checks what the rules in the CRD can express.
 */
record StageValidator(StageGraph graph, ProblemCollector problems) {

  private static final int MAX_CONFIG_MAP_BYTES = 1 << 20;

  static void validate(
      HamstringPipelineSpec spec,
      PipelineIdentity identity,
      StageGraph graph,
      ProblemCollector problems) {
    var check = new StageValidator(graph, problems);
    check.settingsWithoutEffect(spec);
    new UnusedKafkaFields(problems).warn(spec.kafka);
    KafkaLogin.check(spec.kafka, problems);
    graph.nodes().forEach(check::inputs);
    graph.nodes().forEach(check::outputs);
    graph.nodes().forEach(check::parallelRecords);
    graph.nodes().forEach(node -> check.sleep(node, spec.kafka));
    graph.nodes().forEach(check::className);
    graph.nodes().forEach(check::configSize);
    graph.nodes().stream()
        .filter(node -> node.type() == StageType.SQL)
        .forEach(node -> check.sql(node, spec.timeouts.maxPollInterval));
    check.monitoring();
    check.groups(identity);
    check.cycles();
  }

  private void settingsWithoutEffect(HamstringPipelineSpec spec) {
    if (spec.monitoring != null && spec.monitoring.clickhouse == null) {
      problems.warn("spec.monitoring.clickhouse", "is missing, so no monitoring rows are written");
    }
  }

  /** The possible input stages of a type. A custom stage can be anywhere. */
  private static Set<StageType> allowedInputs(StageType reader) {
    return switch (reader) {
      case LOGSERVER -> EnumSet.of(StageType.CUSTOM);
      case COLLECTOR -> EnumSet.of(StageType.LOGSERVER, StageType.CUSTOM);
      case PREFILTER -> EnumSet.of(StageType.COLLECTOR, StageType.CUSTOM);
      case INSPECTOR -> EnumSet.of(StageType.PREFILTER, StageType.CUSTOM);
      case DETECTOR -> EnumSet.of(StageType.INSPECTOR, StageType.DETECTOR, StageType.CUSTOM);
      case ALERTER -> EnumSet.of(StageType.DETECTOR, StageType.ALERTER, StageType.CUSTOM);
      case MONITORING -> EnumSet.noneOf(StageType.class);
      case SQL, REPARTITION, SORT -> EnumSet.complementOf(EnumSet.of(StageType.MONITORING));
      case CUSTOM -> EnumSet.allOf(StageType.class);
    };
  }

  private void inputs(Node reader) {
    var allowed = allowedInputs(reader.type());
    for (int i = 0; i < reader.inputStages().size(); i++) {
      var path = reader.path() + ".inputs.stages[" + i + "]";
      var name = reader.inputStages().get(i);
      var writer = graph.named(name);
      if (writer.isEmpty()) {
        problems.add(
            path,
            "is '" + name + "', but there is no stage with this name",
            "use one of "
                + graph.nodes().stream().map(Node::name).distinct().collect(joining(", ")));
      } else if (writer.get().type() == StageType.SQL) {
        problems.add(
            path,
            "is '" + name + "', a stage of type sql, which writes no topic",
            "read the input of that stage instead");
      } else if (!allowed.contains(StageGraph.asPeer(writer.get().type()))) {
        problems.add(
            path,
            "is '%s' with type %s, whose records a stage of type %s cannot read"
                .formatted(name, writer.get().type().id(), reader.type().id()),
            allowed.isEmpty()
                ? "remove it: this stage reads the monitoring topics"
                : "use a stage of type "
                    + allowed.stream().map(StageType::id).collect(joining(" or ")));
      }
    }
  }

  private void outputs(Node writer) {
    if (graph.outputsOf(writer).isEmpty()
        && !writer.deliversOutsideKafka()
        && writer.type() != StageType.CUSTOM
        && writer.type() != StageType.MONITORING) {
      problems.warn(
          writer.path(),
          "no stage or topic receives the output of '" + writer.name() + "', so it is discarded");
    }
  }

  private void className(Node node) {
    var processor = node.spec().processor;
    if (processor != null
        && (node.type() == StageType.REPARTITION || node.type() == StageType.SORT)) {
      problems.add(
          node.path() + ".processor",
          "is set for a stage of type " + node.type().id(),
          "remove it, or use type custom");
    }
    var name = processor == null ? null : processor.className;
    if (name != null && name.matches(".+\\.(java|class|kt|scala)")) {
      problems.add(
          node.path() + ".processor.className",
          "is a file name",
          "write " + name.substring(0, name.lastIndexOf('.')));
    }
  }

  private void configSize(Node node) {
    if (node.spec().config == null) {
      return;
    }
    // As deep as in the workers' file, because the indentation counts too.
    var nested = Map.of("pipeline", Map.of("stage", Map.of("config", node.spec().config)));
    try {
      int bytes = Mappers.YAML.writeValueAsBytes(nested).length;
      if (bytes > MAX_CONFIG_MAP_BYTES) {
        problems.add(
            node.path() + ".config",
            "needs %d KiB, but the workers' ConfigMap holds at most %d KiB"
                .formatted(bytes >> 10, MAX_CONFIG_MAP_BYTES >> 10),
            "shorten it, or let your stage read the data from a file in its image or a volume");
      }
    } catch (JsonProcessingException unwritable) {
      problems.add(node.path() + ".config", unwritable.getOriginalMessage(), "simplify it");
    }
  }

  private void sleep(Node node, KafkaSpec kafka) {
    var scaling = node.spec().autoscaling;
    if (scaling == null || scaling.minReplicas > 0) {
      return;
    }
    var path = node.path() + ".autoscaling.minReplicas";
    if (node.spec().standby > 0) {
      problems.add(
          path,
          "is 0, but a stage with standby workers cannot sleep",
          "set it to 1, or remove standby");
    }
    if (kafka.autoOffsetReset == KafkaSpec.AutoOffsetReset.LATEST) {
      problems.add(
          path,
          "is 0, but with autoOffsetReset latest, a sleeping stage that loses its offsets would skip records",
          "set it to 1, or set spec.kafka.autoOffsetReset to earliest");
    }
  }

  private void parallelRecords(Node node) {
    var stage = node.spec();
    if (stage.parallelRecords == null) {
      return;
    }
    if (node.type() == StageType.SQL) {
      problems.add(
          node.path() + ".parallelRecords",
          "cannot be used with a stage of type sql, which requires per-partition ordering",
          "remove it, and increase replicas or concurrency");
    } else if (stage.processor == null) {
      problems.add(
          node.path() + ".parallelRecords",
          "is only for custom processors, because built-in stages require per-partition"
              + " ordering",
          "remove it, and increase replicas or concurrency");
    } else if (stage.processor.container != null
        && stage.config != null
        && stage.config.path("sidecar").path("state").asBoolean()) {
      problems.add(
          node.path() + ".parallelRecords",
          "cannot be used with a stateful sidecar, which requires per-partition ordering",
          "remove it, and increase replicas or concurrency");
    } else if (stage.concurrency > 1) {
      problems.warn(node.path() + ".concurrency", "has no effect, because parallelRecords is set");
    }
  }

  private void sql(Node node, String maxPollInterval) {
    var stage = node.spec();
    if (!node.namedOutputs().isEmpty()) {
      problems.add(
          node.path() + ".outputs",
          "is set for a stage of type sql",
          "remove it: this stage writes to its database, not to Kafka");
    }
    if (stage.processor != null && stage.processor.container != null) {
      problems.add(
          node.path() + ".processor.container",
          "is set for a stage of type sql, but a container cannot join its transactions",
          "run the container in a custom stage upstream of this one, and set config.statement"
              + " here");
    }
    var config = stage.config == null ? MissingNode.getInstance() : stage.config;
    if (stage.processor != null
        && stage.processor.className != null
        && config.hasNonNull("statement")) {
      problems.add(
          node.path() + ".config.statement",
          "has no effect, because processor.className writes the records",
          "remove one of them");
    }
    var timeout = config.path("timeout").asText();
    if (timeout.matches(DurationFormat.PATTERN)
        && DurationFormat.parse(timeout).compareTo(DurationFormat.parse(maxPollInterval)) >= 0) {
      problems.add(
          node.path() + ".config.timeout",
          "is %s, but a worker cancels a batch after %s".formatted(timeout, maxPollInterval),
          "lower it, or increase spec.timeouts.maxPollInterval");
    }
    if (stage.batch != null && stage.batch.size != null) {
      problems.warn(
          node.path() + ".batch.size",
          "has no effect in a stage of type sql; use config.batchSize");
    }
  }

  private void monitoring() {
    var stages =
        graph.nodes().stream().filter(node -> node.type() == StageType.MONITORING).toList();
    if (stages.size() > 1) {
      problems.add(
          "spec.stages",
          "has " + stages.size() + " stages of type monitoring",
          "keep one stage and increase its replicas");
    }
    for (var stage : stages) {
      if (!stage.namedOutputs().isEmpty()) {
        problems.add(
            stage.path() + ".outputs",
            "is set for a stage of type monitoring",
            "remove it: this stage writes to ClickHouse, not to Kafka");
      }
      for (int i = 0; i < stage.namedInputs().size(); i++) {
        var topic = stage.namedInputs().get(i);
        if (MonitoringTopics.tableOf(topic).isEmpty()) {
          problems.add(
              stage.path() + ".inputs.topics[" + i + "]",
              "is '" + topic + "', which is not a monitoring topic",
              "use one of " + String.join(", ", MonitoringTopics.all()));
        }
      }
    }
  }

  private void groups(PipelineIdentity identity) {
    var holders = new HashMap<String, Node>();
    graph.nodes().stream()
        .filter(node -> node.spec().group == null)
        .forEach(node -> holders.put(node.groupIn(identity), node));
    for (var node : graph.nodes()) {
      var group = node.spec().group;
      var holder = group == null ? null : holders.putIfAbsent(group, node);
      if (holder != null) {
        problems.add(
            node.path() + ".group",
            "is '" + group + "', the same as in stage '" + holder.name() + "'",
            "every stage needs its own consumer group");
      }
    }
  }

  private void cycles() {
    var done = new HashSet<String>();
    graph.nodes().forEach(node -> walk(node, new ArrayList<>(), done));
  }

  private void walk(Node node, List<Node> trail, Set<String> done) {
    var seenAt = trail.indexOf(node);
    if (seenAt >= 0) {
      var cycle = trail.subList(seenAt, trail.size());
      problems.add(
          node.path() + ".inputs",
          "creates the cycle %s -> %s"
              .formatted(cycle.stream().map(Node::name).collect(joining(" -> ")), node.name()),
          "remove one of these inputs, because records would circulate forever");
    } else if (!done.contains(node.name())) {
      trail.add(node);
      graph.readersOf(node).forEach(reader -> walk(reader, trail, done));
      trail.remove(trail.size() - 1);
      done.add(node.name());
    }
  }
}
