package io.hamstring.recovery.state;

import io.hamstring.contract.offsets.FoundState;
import io.hamstring.recovery.partition.StateCheckpoint;
import io.hamstring.stage.StateSnapshot;

/**
 * Describes a changelog whose content cannot be verified as the state at the offset where its
 * partition resumes.
 *
 * @param offset where the partition resumes
 * @param logged the content of the changelog
 */
record StateMismatch(long offset, FoundState found, StateSnapshot logged) {

  /**
   * Whether starting with an empty store is safe, because the offset is 0 or no state was stored.
   */
  boolean isHarmless() {
    var mark = found.anyMark();
    boolean wasEmpty = mark == null || StateCheckpoint.matches(mark, StateSnapshot.EMPTY);
    return offset == 0 || (wasEmpty && logged.totals().entries() == 0);
  }

  String cause() {
    if (found.mark().isPresent()) {
      return logged.totals().bytes() == 0
          ? "the changelog is empty or cannot be used, although state was committed"
              + " with this offset, so somebody may have deleted the topic"
          : "the changelog differs from the state that was committed with this offset,"
              + " because another program wrote to it, or it lost a record";
    }
    if (found.anyMark() != null) {
      return "the state belongs to offset %d, because a tool moved the offset, or copied it from another cluster"
          .formatted(found.anyMark().offset());
    }
    return "no state was committed with this offset, because a tool set it, the"
        + " group's offsets or the input topic were deleted, or a worker without a"
        + " store committed it";
  }

  /** Describes the cause, and the keep and discard options with their risks. */
  String describe(String changelog) {
    return ("%s. The partition waits at offset %d and leaves the %d keys of %s as they"
            + " are; find the cause first. Continuing with keepState in spec.replays or"
            + " onStateMismatch(KEEP) in the library is exact only if the changelog ends"
            + " at this offset. With discardState or DISCARD the state is lost")
        .formatted(cause(), offset, logged.totals().entries(), changelog);
  }
}
