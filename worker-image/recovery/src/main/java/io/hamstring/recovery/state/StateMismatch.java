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
 * @param isInputRecreated whether the changelog was written for an earlier topic of the same name
 */
record StateMismatch(
    long offset, FoundState found, StateSnapshot logged, boolean isInputRecreated) {

  /**
   * Whether starting with an empty store is safe, because no state was stored, or because the
   * partition was set back to offset 0 of the topic that the state comes from. A missing offset
   * does not prove that it is meant to start over.
   */
  boolean isHarmless() {
    var mark = found.anyMark();
    boolean wasEmpty = mark == null || StateCheckpoint.matches(mark, StateSnapshot.EMPTY);
    boolean startsOver = offset == 0 && found.offset() >= 0 && !isInputRecreated;
    return startsOver || (wasEmpty && logged.totals().entries() == 0);
  }

  private boolean isOffsetMissing() {
    return found.offset() < 0 && !isInputRecreated;
  }

  private boolean isOfEarlierInput() {
    return isInputRecreated && found.anyMark() == null && found.offset() <= 0;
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
    if (isOfEarlierInput()) {
      return "the input topic was recreated, or copied to another cluster without its offset";
    }
    if (isOffsetMissing()) {
      return "the group has state, but no committed offset, because its offsets expired or were deleted";
    }
    return "no state was committed with this offset, because a tool set it, the"
        + " group's offsets were deleted, or a worker without a"
        + " store committed it";
  }

  /** Describes the cause, and the keep and discard options with their risks. */
  String describe(String changelog) {
    return ("%s. The partition waits at offset %d and leaves the %d keys of %s as they are%s. With"
            + " discardState or DISCARD the state is lost")
        .formatted(cause(), offset, logged.totals().entries(), changelog, howToKeep());
  }

  private String howToKeep() {
    if (isOfEarlierInput()) {
      return ". Continuing with keepState (onStateMismatch(KEEP) in the library) is exact only if"
          + " the topic has as many partitions as before and no record that was processed already";
    }
    if (isOffsetMissing()) {
      return ". To continue, set the former offsets with kafka-consumer-groups.sh before you request"
          + " keepState (onStateMismatch(KEEP) in the library), or records are applied twice or missed";
    }
    return "; find the cause first. Continuing with keepState in spec.replays or"
        + " onStateMismatch(KEEP) in the library is exact only if the changelog ends at this offset";
  }
}
