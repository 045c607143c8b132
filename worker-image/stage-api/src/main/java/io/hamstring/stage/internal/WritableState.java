package io.hamstring.stage.internal;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.internal.storage.StateEntry;

/** The operations of a {@link StateStore} that only {@link TimerStore} can call. */
public abstract class WritableState {

  /** The current contents, even if the store is full. */
  protected abstract StateSnapshot content();

  /** The record that was last passed to {@link StateStore#advanceTo}, or null. */
  protected abstract InputRecord current();

  /** Adds or replaces an entry. Throws if the store is full. */
  protected abstract void write(StateEntry entry);

  /** Removes the entry with this changelog key. */
  protected abstract void remove(byte[] key);
}
