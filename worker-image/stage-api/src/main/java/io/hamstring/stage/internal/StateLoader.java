package io.hamstring.stage.internal;

import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.internal.storage.ChangeChunk;
import io.hamstring.stage.internal.storage.Keys;
import io.hamstring.stage.internal.storage.StateEntry;
import java.util.ArrayList;
import java.util.function.Predicate;

/**
 * Builds a {@link StateSnapshot} from changelog records. Each operation works in small steps, so
 * that it never holds two copies of the store.
 */
public final class StateLoader {

  private static final int KEYS_PER_STEP = 1024;
  private static final long PACKED_BYTES_PER_STEP = 64 << 10;

  private final ChangeChunk chunk = new ChangeChunk();
  private StateSnapshot content = StateSnapshot.EMPTY;

  /** Applies the next changelog record. */
  public void add(StateSnapshot.Change change) {
    chunk.add(StateEntry.restored(change.key(), change.value(), change.writtenAt()));
    if (chunk.isDue(content.totals().memory())) {
      compact();
    }
  }

  /** The memory in use. After {@link #compact}, it is the memory of the snapshot. */
  public long memory() {
    return content.totals().memory() + chunk.memory();
  }

  /** Releases the additional memory of the records that were added last. */
  public void compact() {
    chunk.drain(slice -> content = restorable().merged(slice));
  }

  /** Drops the entries whose changelog keys match. */
  public void removeIf(Predicate<byte[]> isUnwanted) {
    compact();
    var from = Keys.LOWEST;
    var tombstones = new ArrayList<StateEntry>();
    do {
      tombstones.clear();
      restorable()
          .tree()
          .visitFrom(
              from,
              entry -> {
                if (isUnwanted.test(entry.key())) {
                  tombstones.add(StateEntry.tombstone(entry.key()));
                }
                return tombstones.size() < KEYS_PER_STEP;
              });
      content = restorable().merged(tombstones);
      from = tombstones.isEmpty() ? null : tombstones.getLast().key();
    } while (from != null);
  }

  /**
   * Drops expired entries until the snapshot takes at most {@code maxMemory} or none is left. Their
   * keys are retained until the tombstones are written, and the checksum does not change.
   */
  public void packExpired(long maxMemory) {
    compact();
    long before;
    do {
      before = memory();
      content = restorable().packExpired(Math.min(before - maxMemory, PACKED_BYTES_PER_STEP));
    } while (memory() < before);
  }

  public StateSnapshot snapshot() {
    compact();
    return content;
  }

  private RestorableState restorable() {
    return content;
  }
}
