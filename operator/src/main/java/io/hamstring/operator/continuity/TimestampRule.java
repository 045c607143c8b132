package io.hamstring.operator.continuity;

import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.SortedChains;
import io.hamstring.operator.telemetry.KafkaFacts;
import io.hamstring.operator.telemetry.TopicRetention;
import java.util.List;
import java.util.stream.Stream;

/**
 * An existing topic must keep the records' timestamps before it becomes part of a sorted chain.
 * Otherwise, the records would be sorted by their arrival. The operator creates its own topics
 * accordingly.
 */
record TimestampRule(Edit edit) implements Rule {

  @Override
  public KafkaFacts.Query query() {
    return KafkaFacts.Query.of(List.of(), newSorts().flatMap(this::topicsOf).toList());
  }

  @Override
  public Stream<Objection> objections(KafkaFacts facts) {
    return newSorts()
        .flatMap(
            sort ->
                topicsOf(sort)
                    .flatMap(topic -> Stream.ofNullable(facts.retentions().get(topic)))
                    .filter(settings -> !settings.keepsTimestamps())
                    .map(
                        settings ->
                            new Objection(
                                sort.group(),
                                "%s: %s"
                                    .formatted(
                                        edit.pathOf(sort),
                                        TopicRetention.describeAppendTime(settings.topic())),
                                "To accept the wrong timestamps, confirm with")));
  }

  private Stream<PipelineStage> newSorts() {
    return edit.unconfirmed()
        .filter(SortedChains::isSort)
        .filter(sort -> !edit.wanted().isSuspended(sort) && edit.isNew(sort));
  }

  private Stream<String> topicsOf(PipelineStage sort) {
    var chains = SortedChains.of(edit.wanted());
    return Stream.concat(chains.upstreamOf(sort).stream(), Stream.of(sort))
        .flatMap(stage -> chains.timedOutputsOf(stage).stream());
  }
}
