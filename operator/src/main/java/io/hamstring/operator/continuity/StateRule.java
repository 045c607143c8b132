package io.hamstring.operator.continuity;

import io.hamstring.contract.ProcessorKind;
import io.hamstring.contract.settings.SidecarSettings;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.SortedChains;
import io.hamstring.operator.spec.TopicFlow;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A stateful stage must keep its consumer group and its input topics, because its state belongs to
 * them. It can switch to a new topic that receives all earlier records again.
 */
record StateRule(Edit edit) implements Rule {

  @Override
  public Stream<Objection> objections() {
    return edit.unconfirmed()
        .flatMap(
            stage ->
                edit.formersOf(stage)
                    .filter(former -> former.known().needsChangelog())
                    .map(RunningStage::stage)
                    .filter(former -> succeeds(stage, former))
                    .flatMap(former -> lossOf(former, stage).stream())
                    .limit(1));
  }

  private boolean succeeds(PipelineStage stage, PipelineStage former) {
    return former.name().equals(stage.name())
        || former.group().equals(stage.group())
        || runsSameCode(stage, former)
            && after().sharesSource(stage.inputTopics(), before(), former.inputTopics());
  }

  /** Sidecars have no class, so any two stateful ones match. */
  private static boolean runsSameCode(PipelineStage stage, PipelineStage former) {
    var settings = stage.settings().stage();
    return stage.type() == former.type()
        && Objects.equals(settings.className(), former.settings().stage().className())
        && (settings.processorKind() != ProcessorKind.SIDECAR
            || SidecarSettings.of(settings.config()).state());
  }

  private Optional<Objection> lossOf(PipelineStage former, PipelineStage stage) {
    var left = without(former.inputTopics(), stage.inputTopics());
    var added = without(stage.inputTopics(), former.inputTopics());
    if (!left.isEmpty() && !added.isEmpty() && !rebuilds(added, left)) {
      return objection(
          former,
          stage,
          ("the input topic %s, which stage '%s' does not read; to keep the state, keep that topic"
                  + " as operator/docs/rename.md describes")
              .formatted(left.getFirst(), stage.name()));
    }
    // The removed sort does not drain, because its group continues in the same topic.
    if (SortedChains.isSort(former)
        && !SortedChains.isSort(stage)
        && former.group().equals(stage.group())
        && !left.equals(former.inputTopics())) {
      return objection(
          former,
          stage,
          ("a stage of type sort, which stage '%s' is not; to keep the buffered records, remove the"
                  + " sort first, and add the stage once the sort has drained")
              .formatted(stage.name()));
    }
    return former.group().equals(stage.group()) || left.equals(former.inputTopics())
        ? Optional.empty()
        : objection(
            former,
            stage,
            "the consumer group, and is not copied with its offsets; to keep the state, set group to "
                + former.group());
  }

  /** Whether the added topics are new, and new groups fill them from the sources of the others. */
  private boolean rebuilds(List<String> added, List<String> left) {
    var groups = edit.runningStages().stream().map(PipelineStage::group).toList();
    var existing =
        edit.runningStages().stream()
            .flatMap(one -> Stream.concat(one.inputTopics().stream(), one.outputTopics().stream()))
            .toList();
    // An existing group continues at its offsets, so its new outputs lack the earlier records.
    var incomplete =
        edit.wanted().stages().stream()
            .filter(one -> groups.contains(one.group()))
            .flatMap(one -> without(one.outputTopics(), existing).stream())
            .toList();
    return edit.wanted().kafka().offsetReset() == OffsetReset.EARLIEST
        && Collections.disjoint(added, existing)
        && Collections.disjoint(added, after().downstreamOf(incomplete))
        && after().sourcesOf(added).containsAll(before().sourcesOf(left));
  }

  private Optional<Objection> objection(PipelineStage former, PipelineStage stage, String owner) {
    return Optional.of(
        new Objection(
            stage.group(),
            "%s: this edit drops the state of stage '%s', because the state belongs to %s"
                .formatted(edit.pathOf(stage), former.name(), owner),
            SortedChains.isSort(former)
                ? "To accept that the records in the sort's buffer can be lost or written out of"
                    + " order, confirm with"
                : "If the state is not required, confirm with"));
  }

  private static List<String> without(List<String> topics, List<String> others) {
    return topics.stream().filter(Predicate.not(others::contains)).toList();
  }

  private TopicFlow before() {
    return new TopicFlow(edit.runningStages());
  }

  private TopicFlow after() {
    return new TopicFlow(edit.wanted().stages());
  }
}
