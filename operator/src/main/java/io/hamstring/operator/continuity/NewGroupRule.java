package io.hamstring.operator.continuity;

import static io.hamstring.operator.spec.ExclusiveResources.writtenBy;

import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.TopicFlow;
import io.hamstring.operator.telemetry.KafkaFacts;
import io.hamstring.operator.telemetry.TopicRetention;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges a whole chain once, before its first worker starts. A consumer group without offsets must
 * not repeat results that exist downstream, consume the intermediate records of another pipeline,
 * or write results that Kafka deletes on arrival.
 */
final class NewGroupRule implements Rule {

  private final Edit edit;
  private final TopicFlow flow;

  /** The stages that start for the first time, at the beginning of their input if need be. */
  private final List<PipelineStage> starting;

  /** The intermediate and monitoring topics that the pipeline uses for the first time. */
  private final List<Link> newLinks = new ArrayList<>();

  private record Link(String topic, PipelineStage reader, List<PipelineStage> writers) {}

  NewGroupRule(Edit edit) {
    this.edit = edit;
    var wanted = edit.wanted();
    flow = new TopicFlow(wanted.stages());
    starting =
        edit.unconfirmed()
            .filter(_ -> wanted.kafka().offsetReset() == OffsetReset.EARLIEST)
            .filter(stage -> !wanted.isSuspended(stage) && edit.isNew(stage))
            .filter(stage -> !stage.outputTopics().isEmpty())
            .toList();
    var used =
        edit.runningHere().stream()
            .map(RunningStage::stage)
            .flatMap(
                stage -> Stream.concat(stage.inputTopics().stream(), writtenBy(stage.settings())))
            .collect(Collectors.toSet());
    for (var reader : edit.unconfirmed().toList()) {
      for (var topic : reader.inputTopics()) {
        var writers =
            flow.stages().stream()
                .filter(one -> writtenBy(one.settings()).anyMatch(topic::equals))
                .toList();
        if (!writers.isEmpty() && !used.contains(topic)) {
          newLinks.add(new Link(topic, reader, writers));
        }
      }
    }
  }

  /** Any group of the pipeline can explain records, so all are read. */
  @Override
  public KafkaFacts.Query query() {
    var topics = new HashSet<String>();
    newLinks.forEach(link -> topics.add(link.topic));
    for (var stage : starting) {
      topics.addAll(stage.inputTopics());
      topics.addAll(flow.downstreamOf(stage));
    }
    return topics.isEmpty()
        ? KafkaFacts.Query.NONE
        : KafkaFacts.Query.of(flow.stages().stream().map(PipelineStage::group).toList(), topics);
  }

  @Override
  public Stream<Objection> objections(KafkaFacts facts) {
    var fromBeginning =
        starting.stream()
            .filter(stage -> !hasOffsets(facts, stage))
            .filter(stage -> stage.inputTopics().stream().anyMatch(facts::hasRecords))
            .toList();
    var stages = new LinkedHashSet<PipelineStage>();
    var topics = new TreeSet<String>();
    for (var stage : fromBeginning) {
      var filled = unexplainedRecords(facts, stage);
      if (!filled.isEmpty()) {
        stages.add(stage);
        topics.addAll(filled);
      }
    }
    var foreign = newLinks.stream().filter(link -> mayBeForeign(facts, link)).toList();
    var repeating = List.copyOf(stages);
    for (var link : foreign) {
      stages.add(link.reader);
      topics.add(link.topic);
    }
    var chain = new UnexplainedRecords(edit, List.copyOf(stages), repeating, topics, facts);
    return Stream.concat(
        stages.isEmpty() ? Stream.empty() : Stream.of(chain.objection(!foreign.isEmpty())),
        fromBeginning.stream().flatMap(stage -> shortRetention(facts, stage).stream()));
  }

  /** The topics downstream of the stage whose records no other known writer accounts for. */
  private List<String> unexplainedRecords(KafkaFacts facts, PipelineStage stage) {
    var downstream = flow.downstreamOf(stage);
    var ofOwnWriters = writtenByOtherStages(facts, downstream);
    return downstream.stream()
        .filter(topic -> facts.hasRecords(topic) && !ofOwnWriters.contains(topic))
        .filter(topic -> !isWrittenFromOtherInput(topic, stage))
        .toList();
  }

  /**
   * The topics that other stages of this pipeline have written. A stage that does not run yet, and
   * reads only topics in {@code downstream}, may have passed on the very results in question.
   */
  private Set<String> writtenByOtherStages(KafkaFacts facts, Collection<String> downstream) {
    var continuing = flow.stages().stream().filter(one -> hasOffsets(facts, one)).toList();
    var independent = continuing.stream().filter(one -> !downstream.containsAll(one.inputTopics()));
    var started =
        edit.runningHere().stream().filter(RunningStage::hasStarted).map(RunningStage::stage);
    return new TopicFlow(continuing)
        .downstreamOf(
            Stream.concat(independent, started)
                .flatMap(one -> one.outputTopics().stream())
                .toList());
  }

  /**
   * Whether other pipelines write the topic, and all of them start from other input topics. One
   * with the same input may be this pipeline under its former name, because Helm creates a renamed
   * resource before it deletes the old one.
   */
  private boolean isWrittenFromOtherInput(String topic, PipelineStage stage) {
    var writers =
        edit.others()
            .get()
            .filter(other -> !other.identity().equals(edit.wanted().identity()))
            .map(other -> new TopicFlow(other.stages()))
            .filter(other -> other.writersOf(topic).stream().anyMatch(edit::isHere))
            .toList();
    return !writers.isEmpty()
        && writers.stream()
            .noneMatch(other -> flow.sharesSource(stage.inputTopics(), other, List.of(topic)));
  }

  /**
   * The names of intermediate topics include neither the namespace nor the pipeline. A writer's
   * offsets prove an interrupted first start, unless that writer has used other topics so far.
   */
  private boolean mayBeForeign(KafkaFacts facts, Link link) {
    return facts.hasRecords(link.topic)
        && !facts.hasOffsets(link.reader.group(), List.of(link.topic))
        && !(edit.runningHere().isEmpty()
            && link.writers.stream().anyMatch(writer -> hasOffsets(facts, writer)));
  }

  private Optional<Objection> shortRetention(KafkaFacts facts, PipelineStage stage) {
    var losses = new ArrayList<String>();
    for (var input : stage.inputTopics()) {
      var oldest = facts.hasRecords(input) ? facts.topics().get(input).oldest() : null;
      TopicRetention.shorterThan(input, flow.downstreamOf(stage), facts.retentions())
          .filter(output -> oldest != null && oldest.isBefore(output.cutoff(facts.readAt())))
          .ifPresent(output -> losses.add(output.describeLossFrom(facts.retentions().get(input))));
    }
    return losses.stream()
        .findFirst()
        .map(
            loss ->
                new Objection(
                    stage.group(),
                    "%s: %s".formatted(edit.pathOf(stage), loss),
                    "To accept the loss, confirm with"));
  }

  private static boolean hasOffsets(KafkaFacts facts, PipelineStage stage) {
    return facts.hasOffsets(stage.group(), stage.inputTopics());
  }
}
