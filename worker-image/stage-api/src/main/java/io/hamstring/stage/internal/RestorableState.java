package io.hamstring.stage.internal;

import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.internal.storage.ImmutableTree;
import io.hamstring.stage.internal.storage.StateEntry;
import java.util.List;

/**
 * The operations of a {@link StateSnapshot} that only {@link StateLoader}, {@link DueQueue} and
 * {@link TimerStore} can call.
 */
public abstract class RestorableState {

  /** Returns a copy with restored changes, which are sorted and have distinct keys. */
  protected abstract StateSnapshot merged(List<StateEntry> changes);

  /**
   * Shrinks a restored snapshot by up to approximately {@code bytes} by dropping expired entries.
   * Their keys are retained until the tombstones are written. The checksum does not change.
   */
  protected abstract StateSnapshot packExpired(long bytes);

  protected abstract ImmutableTree tree();

  /**
   * Returns a copy with a call's changes, which are sorted and have distinct keys.
   *
   * @param leaves the number of replaced leaves that count against the memory budget
   */
  protected abstract StateSnapshot changed(List<StateEntry> changes, int leaves);

  /** Throws if a key and value of this size do not fit in one changelog record. */
  protected abstract void requireFits(long bytes);

  /** Throws if the store exceeds its memory limit. */
  protected abstract void requireRoom();

  /** The event time of the current call. It is not stored in the changelog. */
  protected abstract long clock();

  protected abstract StateSnapshot withClock(long time);

  protected abstract StateSnapshot withLate(int events);
}
