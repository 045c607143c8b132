package io.hamstring.contract.offsets;

import io.hamstring.contract.records.StateDecision;
import java.util.Optional;

/**
 * What a partition's new owner learns about the state from the committed offset's metadata.
 *
 * @param offset the committed offset, or -1 if there is none
 * @param anyMark the state mark, which refers to another offset if a tool moved the offset; or null
 * @param copy where the last full copy of the store begins in the changelog, or null
 * @param requested a replay request's decision to keep or discard the state, or null
 */
public record FoundState(long offset, StateMark anyMark, CopyMark copy, StateDecision requested) {

  public static final FoundState NOTHING = new FoundState(-1, null, null, null);

  private static final String UNDECIDED = "none";

  public static FoundState of(long offset, String metadata) {
    var fields = MetadataFields.parse(metadata);
    if (offset == 0 && fields.text(MetadataKey.STATE).equals(UNDECIDED)) {
      // The previous owner found no offset and committed its start position, but did not restore
      // the state.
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

  /** The state mark, if it refers to the committed offset. */
  public Optional<StateMark> mark() {
    return Optional.ofNullable(anyMark).filter(mark -> mark.offset() == offset);
  }

  /**
   * The offset at which to start restoring from the changelog with this topic ID. Returns 0 if
   * there is no usable copy: verifying a copy requires the state mark, and discarding the state
   * requires all keys.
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
   * Appends the marks that were found, so that a commit made before the restore preserves them for
   * the next owner.
   *
   * @param isInDoubt whether the partition is waiting for a keep-or-discard decision; its offset
   *     must then never look like one that an older operator rewound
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
