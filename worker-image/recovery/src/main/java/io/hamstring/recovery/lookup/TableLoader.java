package io.hamstring.recovery.lookup;

import io.hamstring.recovery.client.TableClient;
import io.hamstring.recovery.client.TableUnavailableException;
import io.hamstring.recovery.state.ChangeTable;
import io.hamstring.stage.LookupTableStore;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StateSnapshot.Change;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Reads a lookup table's topic from the beginning into its store. Each call of {@link #turn} reads
 * once, off the loop thread. The initial rows are collected first and loaded into the store in
 * bulk. Later changes are applied one by one.
 */
final class TableLoader {

  private final LookupTableStore store;
  private final TableClient client;
  private final AtomicBoolean isWritten;

  /** The initial rows; null once they are in the store. */
  private ChangeTable collected;

  private long collectedRows;
  private long collectedBytes;
  private long keylessRecords;
  private Map<Partition, Long> positions = Map.of();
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
   * @param failure null unless the turn has {@link Stop#FAILED}
   */
  record Progress(
      Stop stop,
      Map<Partition, Long> positions,
      boolean isLoaded,
      long rows,
      long bytes,
      long keylessRecords,
      TableUnavailableException failure) {

    static final Progress NONE = new Progress(Stop.DONE, Map.of(), false, 0, 0, 0, null);
    static final Progress BUSY = new Progress(Stop.BUSY, Map.of(), false, 0, 0, 0, null);
  }

  TableLoader(TableSource source, long hashSeed) {
    store = source.store();
    client = source.client();
    isWritten = source.isWritten();
    collected = new ChangeTable(hashSeed);
  }

  /**
   * Reads the next records and applies them to the table. The first turn clears the store, so the
   * stage must not be processing records during that turn.
   *
   * @param loadEnds the offsets at which the initial load is complete
   */
  Progress turn(
      String topicId, Set<Partition> partitions, Map<Partition, Long> loadEnds, long maxBytes) {
    if (!isWritten.compareAndSet(false, true)) {
      return Progress.BUSY;
    }
    try {
      return progress(
          isCancelled ? Stop.DONE : read(topicId, partitions, loadEnds, maxBytes), null);
    } catch (TableUnavailableException failure) {
      return progress(Stop.FAILED, failure);
    } finally {
      isWritten.set(false);
    }
  }

  private Stop read(
      String topicId, Set<Partition> partitions, Map<Partition, Long> loadEnds, long maxBytes) {
    if (!hasStarted) {
      hasStarted = true;
      client.rewind();
      store.unload();
    }
    if (fetched == null) {
      if (!(client.read(topicId, partitions) instanceof TableClient.Rows rows)) {
        return Stop.POSITION_LOST;
      }
      fetched = rows;
      applied = 0;
    }
    return applyFetched(loadEnds, maxBytes);
  }

  private Stop applyFetched(Map<Partition, Long> loadEnds, long maxBytes) {
    for (; applied < fetched.records().size(); applied++) {
      if (!apply(fetched.records().get(applied), maxBytes)) {
        return Stop.FULL;
      }
    }
    positions = fetched.positions();
    var stop = fetched.hasMorePartitions() ? Stop.MORE_PARTITIONS : Stop.DONE;
    fetched = null;
    if (collected != null && EndOffsetCheck.shorter(positions, loadEnds).isEmpty()) {
      store.load(collected.drain());
      collected = null;
    }
    return stop;
  }

  /** Returns false if the record does not fit. */
  private boolean apply(Change record, long maxBytes) {
    if (record.key() == null) {
      keylessRecords++;
      return true;
    }
    if (collected == null) {
      return store.put(record.key(), record.value(), maxBytes);
    }
    var previous = collected.apply(record);
    long growth = bytesOf(record) - bytesOf(previous);
    if (growth > 0 && collectedBytes + growth > maxBytes) {
      collected.apply(previous == null ? new Change(record.key(), null) : previous);
      return false;
    }
    collectedBytes += growth;
    collectedRows += (record.value() == null ? 0 : 1) - (previous == null ? 0 : 1);
    return true;
  }

  private static long bytesOf(Change row) {
    return row == null ? 0 : LookupTableStore.bytesOf(row.key(), row.value());
  }

  private Progress progress(Stop stop, TableUnavailableException failure) {
    boolean isLoaded = collected == null;
    return new Progress(
        stop,
        positions,
        isLoaded,
        isLoaded ? store.rows() : collectedRows,
        isLoaded ? store.bytes() : collectedBytes,
        keylessRecords,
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
