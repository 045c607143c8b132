package io.hamstring.operator.continuity;

import io.hamstring.operator.telemetry.KafkaFacts;
import java.util.List;
import java.util.stream.Stream;

/** One way in which an {@link Edit} can keep a stage from continuing where it left off. */
interface Rule {

  /** The objections that follow from the specs alone. */
  default Stream<Objection> objections() {
    return Stream.empty();
  }

  /** What must be read from Kafka. Confirmed stages require nothing. */
  default KafkaFacts.Query query() {
    return KafkaFacts.Query.NONE;
  }

  /** The objections that follow from the answer to {@link #query}. */
  default Stream<Objection> objections(KafkaFacts facts) {
    return Stream.empty();
  }

  /**
   * A reason not to apply the edit.
   *
   * @param groups the consumer groups whose confirmation withdraws the objection
   * @param text the problem and its safe remedies
   * @param risk the sentence that offers the confirmation, up to the annotation
   * @param isConflict whether a stage would consume records that may belong to another pipeline
   */
  record Objection(List<String> groups, String text, String risk, boolean isConflict) {

    Objection(String group, String text, String risk) {
      this(List.of(group), text, risk, false);
    }
  }
}
