package io.hamstring.recovery.partition;

import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.recovery.client.Position;

/** Where a newly assigned partition starts. */
sealed interface StartDecision {

  /** Continues at the committed offset. */
  record Resume(Position position, OffsetMetadata metadata) implements StartDecision {}

  /** Waits until the consumer has validated the committed position with the leader. */
  record Validate(Position position) implements StartDecision {}

  /** Starts at a new position, which must be committed first. */
  record Reset(PositionChange change, OffsetMetadata metadata) implements StartDecision {}
}
