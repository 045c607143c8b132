package io.hamstring.contract.offsets;

import io.hamstring.contract.records.StateDecision;
import java.util.Optional;

/**
 * What the offset that a new owner finds says about the partition's state.
 *
 * @param offset the committed offset, or -1 if there is none
 * @param anyMark its mark, which is of another offset if a tool has moved it; or null
 * @param copy where the last copy in the changelog begins, or null
 * @param requested what a request has decided, or null
 */
public record FoundState(long offset, StateMark anyMark, CopyMark copy, StateDecision requested) {

  public static final FoundState NOTHING = new FoundState(-1, null, null, null);

  private static final String UNDECIDED = "none";

  public static FoundState of(long offset, String metadata) {
    var fields = MetadataFields.parse(metadata);
    if (offset == 0 && fields.text(MetadataKey.STATE).equals(UNDECIDED)) {
      // An owner that found no offset has committed its start, but has not restored the state.
      return new FoundState(-1, null, null, DecisionMark.in(fields, offset).orElse(null));
    }
    var ofOlderOperator =
        ReplayMetadata.isMovedByOlderOperator(metadata) ? StateDecision.DISCARD : null;
    return new FoundState(
        offset,
        StateMark.in(fields).orElse(null),
        CopyMark.in(fields).orElse(null),
        DecisionMark.in(fields, offset).orElse(ofOlderOperator));
  }

  /** The mark, if it belongs to the offset. */
  public Optional<StateMark> mark() {
    return Optional.ofNullable(anyMark).filter(mark -> mark.offset() == offset);
  }

  /**
   * Where a restore from the changelog with this ID begins. Only the mark can prove a copy, and a
   * discard has to delete all keys.
   */
  public long restoreStartIn(String changelogId) {
    boolean isUsable =
        copy != null
            && copy.changelogId().equals(changelogId)
            && mark().isPresent()
            && requested != StateDecision.DISCARD;
    return isUsable ? copy.offset() : 0;
  }

  /**
   * Adds the marks that let the next owner find the same, for commits before the state is restored.
   *
   * @param isInDoubt whether the partition waits for a decision; its offset must then never look
   *     like one that an older operator has rewound
   */
  public String appendTo(String metadata, boolean isInDoubt) {
    var text = metadata;
    if (anyMark != null) {
      text = anyMark.appendTo(text);
      text = copy == null ? text : copy.appendTo(text);
    } else if (isInDoubt) {
      text = MetadataFields.append(text, MetadataKey.STATE, UNDECIDED);
    }
    return requested == null
        ? text
        : MetadataFields.append(
            text, MetadataKey.DECISION, new DecisionMark(requested, Math.max(0, offset)).value());
  }
}
