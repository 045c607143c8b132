package io.hamstring.recovery.lookup;

import io.hamstring.recovery.client.TableClient;
import io.hamstring.recovery.lookup.TableLoader.Progress;
import io.hamstring.stage.Partition;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Runs a turn of several {@link TableLoader}s with a single read. Blocks on the brokers. */
record ReadBatch(TableClient client, List<Entry> entries) {

  /**
   * One table's part of the batch.
   *
   * @param loadEnds the offsets at which the initial load is complete
   * @param maxBytes the memory that the table can use
   * @param onProgress for the loop thread
   */
  record Entry(
      TableLoader loader,
      String topicId,
      Set<Partition> partitions,
      Map<Partition, Long> loadEnds,
      long maxBytes,
      Consumer<Progress> onProgress) {}

  /** Runs the turns, and returns the action that delivers their results. */
  Runnable run() {
    var locked = entries.stream().filter(entry -> entry.loader.tryLock()).toList();
    try {
      var progress = turn(locked);
      return () ->
          entries.forEach(
              entry -> entry.onProgress.accept(progress.getOrDefault(entry.loader, Progress.BUSY)));
    } finally {
      locked.forEach(entry -> entry.loader.unlock());
    }
  }

  private Map<TableLoader, Progress> turn(List<Entry> locked) {
    var cursors = new LinkedHashMap<TableLoader, TableClient.Cursor>();
    for (var entry : locked) {
      entry
          .loader
          .beginTurn(entry.topicId, entry.partitions)
          .ifPresent(cursor -> cursors.put(entry.loader, cursor));
    }
    if (!cursors.isEmpty() && cursors.size() < entries.size()) {
      // The other tables' results must not wait for the next record.
      client.wakeUp();
    }
    var reads =
        cursors.isEmpty()
            ? Map.<TableClient.Cursor, TableClient.Read>of()
            : client.read(new LinkedHashSet<>(cursors.values()));
    var progress = new HashMap<TableLoader, Progress>();
    for (var entry : locked) {
      var cursor = cursors.get(entry.loader);
      progress.put(
          entry.loader,
          cursor == null
              ? entry.loader.applyFetched(entry.loadEnds, entry.maxBytes)
              : entry.loader.apply(reads.get(cursor), entry.loadEnds, entry.maxBytes));
    }
    return progress;
  }
}
