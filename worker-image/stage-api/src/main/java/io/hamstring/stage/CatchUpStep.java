package io.hamstring.stage;

/**
 * One step of {@link StateSnapshot#towards}, which applies a limited amount of the changes between
 * two snapshots. A step resumes at the key where the previous step stopped, so the total cost of
 * all steps is linear in the number of keys.
 */
final class CatchUpStep {

  private final long changedBytesAtStart;
  private final long maxBytes;
  private StateSnapshot content;

  /** The key of the first change that does not fit in this step, or null. */
  private byte[] nextKey;

  /**
   * Where a step stopped. The trees {@code reached} and {@code target} contain the same entries
   * before {@code nextKey}.
   */
  record Position(
      ImmutableTree<StateEntry> reached, ImmutableTree<StateEntry> target, byte[] nextKey) {}

  CatchUpStep(StateSnapshot start, long maxBytes) {
    this.changedBytesAtStart = start.totals().changedBytes();
    this.maxBytes = maxBytes;
    this.content = start;
  }

  /**
   * @param previous where the previous step stopped, or null; ignored if the starting snapshot or
   *     {@code target} has changed since that step
   */
  StateSnapshot towards(StateSnapshot target, Position previous) {
    boolean resumes =
        previous != null
            && previous.reached == content.byKey()
            && previous.target == target.byKey();
    target
        .byKey()
        .changesSince(
            content.byKey(),
            StateEntry.probe(resumes ? previous.nextKey : TreeOrder.NO_BYTES),
            this::apply,
            removed -> apply(StateEntry.probe(removed.key())),
            () -> nextKey == null);
    return nextKey == null
        ? target
        : content.with(new Position(content.byKey(), target.byKey(), nextKey));
  }

  private void apply(StateEntry change) {
    if (content.totals().changedBytes() - changedBytesAtStart >= maxBytes) {
      nextKey = change.key();
    } else {
      var rest = content.without(change.key());
      content = change.value() == null ? rest : rest.with(change);
    }
  }
}
