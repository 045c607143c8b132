package io.hamstring.operator.spec;

import static java.util.stream.Collectors.joining;

import io.hamstring.api.v1alpha1.ReplaySpec;
import io.hamstring.contract.StageType;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/** Checks {@code spec.replays} as far as that is possible without Kafka. */
record ReplayResolver(StageGraph graph, ProblemCollector problems) {

  /** Returns the requests. The list is incomplete if any problem was reported. */
  List<ReplayRequest> resolve(List<ReplaySpec> written) {
    var requests = new ArrayList<ReplayRequest>();
    var stages = new HashSet<String>();
    for (int i = 0; written != null && i < written.size(); i++) {
      var path = "spec.replays[" + i + "]";
      var spec = written.get(i);
      var node =
          graph.nodes().stream()
              .filter(candidate -> candidate.name().equals(spec.stage))
              .findFirst();
      if (node.isEmpty()) {
        problems.add(
            path + ".stage",
            "there is no stage '" + spec.stage + "'",
            "use one of "
                + graph.nodes().stream().map(StageGraph.Node::name).collect(joining(", ")));
      } else if (!stages.add(spec.stage)) {
        problems.add(
            path + ".stage",
            "'" + spec.stage + "' has another request",
            "keep only the latest one");
      } else {
        requests.add(resolve(path, spec, node.get()));
      }
    }
    return requests;
  }

  private ReplayRequest resolve(String path, ReplaySpec spec, StageGraph.Node node) {
    var action = ReplayRequest.Action.valueOf(spec.action.name());
    boolean needsOffsets =
        action == ReplayRequest.Action.FROM_OFFSETS || action == ReplayRequest.Action.SKIP;
    var offsets = spec.offsets == null ? List.<ReplaySpec.RecordPosition>of() : spec.offsets;
    var timers = spec.timers == null ? List.<ReplaySpec.TimerRef>of() : spec.timers;
    requireIf(
        action == ReplayRequest.Action.SKIP_TIMER, !timers.isEmpty(), path + ".timers", action);
    requireIf(action == ReplayRequest.Action.FROM_TIME, spec.time != null, path + ".time", action);
    requireIf(needsOffsets, !offsets.isEmpty(), path + ".offsets", action);
    if (action == ReplayRequest.Action.DEAD_LETTERS) {
      checkDeadLetters(path, node);
    } else if (action == ReplayRequest.Action.FROM_DATABASE && node.type() != StageType.SQL) {
      problems.add(
          path + ".action", "fromDatabase is only for a stage of type sql", "use fromTime instead");
    }
    return new ReplayRequest(
        spec.stage,
        spec.id,
        action,
        time(path, spec.time),
        positions(path, offsets, topicsFor(action, node)),
        timers(path, timers, graph.inputsOf(node)),
        spec.dryRun);
  }

  private void requireIf(
      boolean isNeeded, boolean isSet, String field, ReplayRequest.Action action) {
    if (isNeeded && !isSet) {
      problems.add(field, "is missing", "the action " + action.id() + " requires it");
    } else if (isSet && !isNeeded) {
      problems.add(
          field, "does not apply to the action " + action.id(), "remove it, or change the action");
    }
  }

  private void checkDeadLetters(String path, StageGraph.Node node) {
    if (node.type() == StageType.SORT
        || node.type() == StageType.DETECTOR && node.spec().processor == null) {
      problems.add(
          path + ".action",
          "a %s is stateful, and its state is tied to its input partitions"
              .formatted(node.type().id()),
          node.type() == StageType.SORT
              ? "remove the request; a late record would be late again"
              : "use fromTime instead");
    } else if (node.spec().onPoison.deadLetterTopic == null) {
      problems.add(
          path + ".action", "the stage has no onPoison.deadLetterTopic", "remove the request");
    } else if (node.type() == StageType.MONITORING) {
      problems.add(
          path + ".action",
          "a monitoring stage needs the topic of a record to choose its table",
          "use fromTime instead");
    }
  }

  private Instant time(String path, String text) {
    try {
      var time = text == null ? null : OffsetDateTime.parse(text).toInstant();
      if (time == null || time.toEpochMilli() >= 0) {
        return time;
      }
      problems.add(path + ".time", "is before 1970", "use the action fromBeginning");
    } catch (DateTimeParseException | ArithmeticException invalid) {
      problems.add(
          path + ".time",
          "'" + text + "' is not a timestamp with a time zone",
          "use the format 2026-03-01T00:00:00Z");
    }
    return null;
  }

  /** A replayed dead letter can block its partition too, so a skip may name that topic. */
  private List<String> topicsFor(ReplayRequest.Action action, StageGraph.Node node) {
    var topics = new ArrayList<>(graph.inputsOf(node));
    if (action == ReplayRequest.Action.SKIP && node.spec().onPoison.deadLetterTopic != null) {
      topics.add(node.spec().onPoison.deadLetterTopic);
    }
    return topics;
  }

  private List<ReplayRequest.Position> positions(
      String path, List<ReplaySpec.RecordPosition> offsets, List<String> inputs) {
    var partitions = new HashSet<String>();
    var positions = new ArrayList<ReplayRequest.Position>();
    for (var offset : offsets) {
      var field = path + ".offsets[" + positions.size() + "]";
      if (checkTopic(field, offset.topic, inputs)
          && !partitions.add(offset.topic + "-" + offset.partition)) {
        problems.add(field, "lists a partition more than once", "give each partition one offset");
      }
      positions.add(new ReplayRequest.Position(offset.topic, offset.partition, offset.offset));
    }
    return positions;
  }

  private List<ReplayRequest.TimerRef> timers(
      String path, List<ReplaySpec.TimerRef> written, List<String> inputs) {
    var partitions = new HashSet<String>();
    var timers = new ArrayList<ReplayRequest.TimerRef>();
    for (var timer : written) {
      var field = path + ".timers[" + timers.size() + "]";
      if (checkTopic(field, timer.topic, inputs)
          && !partitions.add(timer.topic + "-" + timer.partition)) {
        problems.add(field, "lists a partition more than once", "give each partition one timer");
      }
      timers.add(new ReplayRequest.TimerRef(timer.topic, timer.partition, timer.id));
    }
    return timers;
  }

  private boolean checkTopic(String field, String topic, List<String> inputs) {
    if (!inputs.contains(topic)) {
      problems.add(
          field + ".topic",
          "the stage does not read " + topic,
          "use " + String.join(" or ", inputs));
    }
    return inputs.contains(topic);
  }
}
