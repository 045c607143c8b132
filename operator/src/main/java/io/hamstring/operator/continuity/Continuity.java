package io.hamstring.operator.continuity;

import io.hamstring.operator.continuity.Rule.Objection;
import io.hamstring.operator.spec.NewGroupEntries;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.telemetry.KafkaFacts;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Judges an edit by one rule: a stage continues where it left off, with its state. If starting it
 * would repeat results or drop state, it waits until the user has decided, once, for that edit.
 */
public record Continuity(Edit edit) {

  /**
   * Applies all rules, so that the annotation in a message withdraws every objection at once.
   *
   * @param kafka returns the latest answer to a query, without blocking
   */
  public Verdict judge(Function<KafkaFacts.Query, Answer> kafka) {
    var positions = new PositionRule(edit);
    var rules =
        List.of(
            positions,
            new StateRule(edit),
            new TableRule(edit),
            new NewGroupRule(edit),
            new TimestampRule(edit));
    var query =
        rules.stream().map(Rule::query).reduce(KafkaFacts.Query.NONE, KafkaFacts.Query::and);
    var answer = query.equals(KafkaFacts.Query.NONE) ? null : kafka.apply(query);
    var fromKafka =
        switch (answer) {
          case Answer.Known(var facts) -> rules.stream().flatMap(rule -> rule.objections(facts));
          case Answer.Failed failed -> positions.objections(failed);
          case Answer.Pending _ -> Stream.<Objection>empty();
          case null -> Stream.<Objection>empty();
        };
    var objections = Stream.concat(fromKafka, rules.stream().flatMap(Rule::objections)).toList();
    if (!objections.isEmpty()) {
      return refusal(objections, answer instanceof Answer.Failed ? unchecked(query) : List.of());
    }
    return switch (answer) {
      case Answer.Pending _ -> waitFor(query, "Kafka has not responded yet", false);
      case Answer.Failed(var cause, var isDenied) -> waitFor(query, "it " + cause, isDenied);
      case Answer.Known _ -> new Verdict.Accept();
      case null -> new Verdict.Accept();
    };
  }

  /**
   * The new consumer groups that would keep the edit from being applied until they are confirmed.
   */
  public List<String> heldNewGroups(KafkaFacts facts) {
    return new NewGroupRule(edit)
        .objections(facts)
        .flatMap(objection -> objection.groups().stream())
        .distinct()
        .toList();
  }

  private Verdict refusal(List<Objection> objections, List<String> unchecked) {
    var groups =
        Stream.concat(
            objections.stream().flatMap(one -> one.groups().stream()), unchecked.stream());
    var annotation = edit.confirmations().confirming(groups.distinct().toList());
    return new Verdict.Refuse(
        objections.stream()
            .map(one -> "%s. %s the annotation %s".formatted(one.text(), one.risk(), annotation))
            .toList(),
        objections.stream().allMatch(Objection::isConflict));
  }

  private Verdict waitFor(KafkaFacts.Query query, String cause, boolean isNotAuthorized) {
    return new Verdict.Wait(
        ("the operator must check that the new consumer groups repeat no results and read no"
                + " records of other pipelines, but %s%s. To skip the check and accept both risks,"
                + " set the annotation %s")
            .formatted(
                cause,
                isNotAuthorized
                    ? "; grant the permission to the operator's Kafka user, or correct its credentials"
                    : "",
                edit.confirmations().confirming(unchecked(query))),
        isNotAuthorized);
  }

  private List<String> unchecked(KafkaFacts.Query query) {
    return edit.unconfirmed().map(PipelineStage::group).filter(query.groups()::contains).toList();
  }

  /**
   * The entries that confirm nothing more once this edit is applied. An entry is kept for a group
   * that the spec does not have yet, or whose first start is postponed by {@code suspend}.
   */
  public NewGroupEntries confirmationsAfterwards() {
    var before = edit.confirmations();
    var spent = decidedGroups().flatMap(before::entriesOf);
    return new NewGroupEntries(
        before.entries(), Stream.concat(before.used().stream(), spent).distinct().toList());
  }

  /** Warns about the entries that would confirm the next edit of a stage that already runs. */
  public List<String> warningsWithoutEdit() {
    return decidedGroups()
        .filter(edit.confirmations()::confirms)
        .map(
            group ->
                ("annotation %s: the next edit is allowed to repeat results or drop the state of"
                        + " the group %s; remove the annotation unless this is intended")
                    .formatted(PipelineAnnotations.NEW_GROUP, group))
        .toList();
  }

  private Stream<String> decidedGroups() {
    return edit.wanted().stages().stream()
        .filter(stage -> !edit.wanted().isSuspended(stage) || !edit.isNew(stage))
        .map(PipelineStage::group);
  }
}
