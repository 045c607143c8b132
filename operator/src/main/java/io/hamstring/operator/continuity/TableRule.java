package io.hamstring.operator.continuity;

import io.hamstring.contract.settings.LookupTableSettings;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.TopicFlow;
import java.util.stream.Stream;

/**
 * A lookup table and its feeder must not change their topic in one edit. The reader's old workers
 * would miss the feeder's new rows, and its new workers the earlier ones.
 */
record TableRule(Edit edit) implements Rule {

  @Override
  public Stream<Objection> objections() {
    return edit.unconfirmed().flatMap(reader -> objectionsTo(reader).limit(1));
  }

  private Stream<Objection> objectionsTo(PipelineStage reader) {
    return edit.formersOf(reader)
        .filter(RunningStage::hasStarted)
        .map(RunningStage::stage)
        .filter(former -> isSameStage(former, reader))
        .flatMap(former -> former.lookupTopics().stream())
        .filter(topic -> !reader.lookupTopics().contains(topic))
        .flatMap(
            left ->
                reader.settings().stage().lookupTables().stream()
                    .flatMap(table -> objectionsTo(reader, left, table)));
  }

  private Stream<Objection> objectionsTo(
      PipelineStage reader, String left, LookupTableSettings table) {
    var formerFeeders = new TopicFlow(edit.runningStages()).writersOf(left);
    var isNewTable =
        edit.formersOf(reader).noneMatch(one -> one.stage().lookupTopics().contains(table.topic()));
    return new TopicFlow(edit.wanted().stages())
        .writersOf(table.topic()).stream()
            .filter(
                feeder ->
                    isNewTable
                        && formerFeeders.stream()
                            .filter(former -> isSameStage(former, feeder))
                            .anyMatch(
                                former ->
                                    !former.outputTopics().contains(table.topic())
                                        || !feeder.outputTopics().contains(left)))
            .map(
                feeder ->
                    new Objection(
                        reader.group(),
                        ("%1$s.lookupTables: stage '%2$s' would miss rows, because this edit moves"
                                + " both its table and the feeder '%3$s' from %4$s to %5$s; first let"
                                + " the feeder write both topics and rewind it with a fromBeginning"
                                + " request, then change the table, and remove %4$s from the feeder"
                                + " after that rollout")
                            .formatted(
                                edit.pathOf(reader),
                                reader.name(),
                                feeder.name(),
                                left,
                                table.topic()),
                        "To accept missing rows, confirm with"));
  }

  private static boolean isSameStage(PipelineStage former, PipelineStage stage) {
    return former.name().equals(stage.name()) || former.group().equals(stage.group());
  }
}
