package io.hamstring.stage.internal;

import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.internal.storage.ImmutableTree;
import io.hamstring.stage.internal.storage.StateEntry;
import java.util.List;

/** The operations of a {@link StateSnapshot} that only {@link StateLoader} can call. */
public abstract class RestorableState {

  /** Returns a copy with restored changes, which are sorted and have distinct keys. */
  protected abstract StateSnapshot merged(List<StateEntry> changes);

  /**
   * Shrinks a restored snapshot by up to approximately {@code bytes} by dropping expired entries.
   * Their keys are retained until the tombstones are written. The checksum does not change.
   */
  protected abstract StateSnapshot packExpired(long bytes);

  protected abstract ImmutableTree tree();
}
