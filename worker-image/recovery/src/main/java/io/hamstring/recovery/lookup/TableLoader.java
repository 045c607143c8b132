package io.hamstring.recovery.lookup;

import io.hamstring.recovery.client.TableClient;
import io.hamstring.recovery.client.TableUnavailableException;
import io.hamstring.stage.Partition;
import io.hamstring.stage.internal.storage.LookupTableStore;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Reads a lookup table's topic from the beginning into its store. In each turn, a {@link ReadBatch}
 * reads once, off the loop thread.
 */
final class TableLoader {

  private final LookupTableStore store;
  private final String topic;
  private final AtomicBoolean isWritten;

  private final Map<Integer, Long> firstKeyedOffsets = new HashMap<>();

  private long keylessRecords;
  private Map<Partition, TableClient.Position> positions = Map.of();
  private boolean hasStarted;
  private volatile boolean isCancelled;

  /** Fetched records that are not all applied, or null. */
  private TableClient.Rows fetched;

  private int applied;

  enum Stop {
    /** All fetched records are applied. */
    DONE,
    /** Like {@link #DONE}, and the topic seems to have more partitions. */
    MORE_PARTITIONS,
    /** The next record does not fit into the memory. */
    FULL,
    POSITION_LOST,
    /**
     * Another loader is still writing to the store, for example the loader of a processing loop
     * that was just stopped.
     */
    BUSY,
    FAILED
  }

  /**
   * The state of the table after a turn.
   *
   * @param positions all records before these offsets are applied
   * @param firstKeyedOffsets the offset of the first applied record, by partition number
   * @param failure null unless the turn has {@link Stop#FAILED}
   */
  record Progress(
      Stop stop,
      Map<Partition, Long> positions,
      Map<Integer, Long> firstKeyedOffsets,
      boolean isLoaded,
      long rows,
      long bytes,
      long keylessRecords,
      long keysInSeveralPartitions,
      TableUnavailableException failure) {

    static final Progress NONE =
        new Progress(Stop.DONE, Map.of(), Map.of(), false, 0, 0, 0, 0, null);
    static final Progress BUSY =
        new Progress(Stop.BUSY, Map.of(), Map.of(), false, 0, 0, 0, 0, null);
  }

  TableLoader(TableSource source) {
    store = source.store();
    topic = source.topic();
    isWritten = source.isWritten();
  }

  /** Locks the store for a turn, unless another loader is writing to it. */
  boolean tryLock() {
    return isWritten.compareAndSet(false, true);
  }

  void unlock() {
    isWritten.set(false);
  }

  /**
   * Returns what to read, or nothing if the loader is cancelled or has fetched records left. The
   * first turn clears the store, so the stage must not be processing records during that turn.
   */
  Optional<TableClient.Cursor> beginTurn(String topicId, Set<Partition> partitions) {
    if (isCancelled || fetched != null) {
      return Optional.empty();
    }
    if (!hasStarted) {
      store.unload();
      hasStarted = true;
    }
    return Optional.of(new TableClient.Cursor(topic, topicId, partitions, positions));
  }

  /**
   * Ends a turn with the result of its read.
   *
   * @param loadEnds the offsets at which the initial load is complete
   */
  Progress apply(TableClient.Read read, Map<Partition, Long> loadEnds, long maxBytes) {
    return switch (read) {
      case TableClient.ReadFailed(var failure) -> progress(Stop.FAILED, failure);
      case TableClient.PositionLost _ -> progress(Stop.POSITION_LOST, null);
      case TableClient.Rows rows -> {
        fetched = rows;
        applied = 0;
        yield applyFetched(loadEnds, maxBytes);
      }
    };
  }

  /** Ends a turn by applying the fetched records that are left. */
  Progress applyFetched(Map<Partition, Long> loadEnds, long maxBytes) {
    if (isCancelled) {
      return progress(Stop.DONE, null);
    }
    for (; applied < fetched.records().size(); applied++) {
      if (!put(fetched.records().get(applied), maxBytes)) {
        return progress(Stop.FULL, null);
      }
    }
    positions = fetched.positions();
    var stop = fetched.hasMorePartitions() ? Stop.MORE_PARTITIONS : Stop.DONE;
    fetched = null;
    if (!store.isLoaded() && EndOffsetCheck.shorter(offsets(), loadEnds).isEmpty()) {
      store.finishLoad();
    }
    return progress(stop, null);
  }

  private Map<Partition, Long> offsets() {
    var offsets = new HashMap<Partition, Long>();
    positions.forEach((partition, position) -> offsets.put(partition, position.offset()));
    return offsets;
  }

  /** Returns false if the record does not fit. */
  private boolean put(TableClient.Row record, long maxBytes) {
    if (record.key() == null) {
      keylessRecords++;
      return true;
    }
    firstKeyedOffsets.putIfAbsent(record.partition(), record.offset());
    return store.put(
        record.key(), record.value(), record.partition(), record.timestamp(), maxBytes);
  }

  private Progress progress(Stop stop, TableUnavailableException failure) {
    if (!hasStarted) {
      // The store still has the rows of the previous loader.
      return new Progress(stop, offsets(), Map.of(), false, 0, 0, 0, 0, failure);
    }
    return new Progress(
        stop,
        offsets(),
        Map.copyOf(firstKeyedOffsets),
        store.isLoaded(),
        store.rows(),
        store.bytes(),
        keylessRecords,
        store.keysInSeveralPartitions(),
        failure);
  }

  /**
   * Cancels the loader, so that turns that have not begun yet leave the store unchanged. Safe to
   * call from any thread.
   */
  void cancel() {
    isCancelled = true;
  }
}
