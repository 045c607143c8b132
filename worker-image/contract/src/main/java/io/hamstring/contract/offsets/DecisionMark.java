package io.hamstring.contract.offsets;

import io.hamstring.contract.records.StateDecision;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A replay request's decision to keep or discard a partition's state, valid only at one offset. */
record DecisionMark(StateDecision decision, long offset) {

  static Optional<StateDecision> in(MetadataFields fields, long offset) {
    var stored = fields.text(MetadataKey.DECISION);
    return Stream.of(StateDecision.values())
        .filter(decision -> new DecisionMark(decision, offset).value().equals(stored))
        .findFirst();
  }

  String value() {
    return decision.name().toLowerCase(Locale.ROOT) + ":" + offset;
  }
}
