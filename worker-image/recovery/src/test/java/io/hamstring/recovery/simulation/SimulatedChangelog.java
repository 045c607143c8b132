package io.hamstring.recovery.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.recovery.partition.ChangelogUpdate;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.StateSnapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A partition of a changelog. Markers and aborted records have offsets too. */
public final class SimulatedChangelog {

  /** With the header of the record batch before it. */
  private static final long MARKER_BYTES = 139;

  private static final long RECORD_OVERHEAD = 13;

  private final NavigableMap<Long, OutputRecord> committed = new TreeMap<>();
  private final Map<Long, Long> sizes = new HashMap<>();
  private final Set<Long> compacted = new HashSet<>();
  private final LongSupplier highWatermark;
  private long bytesRead;

  SimulatedChangelog(LongSupplier highWatermark) {
    this.highWatermark = highWatermark;
  }

  /** Takes the record that gets the next offset, and returns what makes it visible. */
  Runnable append(OutputRecord record) {
    long offset = end();
    sizes.put(offset, record.size() + RECORD_OVERHEAD);
    return () -> committed.put(offset, record);
  }

  public long end() {
    return highWatermark.getAsLong();
  }

  /** All committed records, also the compacted ones. */
  List<OutputRecord> records() {
    return List.copyOf(committed.values());
  }

  void truncate(long offset) {
    committed.tailMap(offset).clear();
    sizes.keySet().removeIf(later -> later >= offset);
    compacted.removeIf(later -> later >= offset);
  }

  /** Hides all but the last record of each key from readers. */
  public void compact() {
    var keys = new HashSet<String>();
    committed
        .descendingMap()
        .forEach(
            (offset, record) -> {
              if (!keys.add(HexFormat.of().formatHex(record.key()))) {
                compacted.add(offset);
              }
            });
  }

  Stream<ChangelogReader.Entry> entriesFrom(long offset) {
    return committed.tailMap(offset).entrySet().stream()
        .filter(each -> !compacted.contains(each.getKey()))
        .map(each -> entryOf(each.getKey(), each.getValue()));
  }

  /** The value and time of each key, for a reader that begins at this offset. */
  public Map<String, String> contentFrom(long offset) {
    var content = new TreeMap<String, String>();
    entriesFrom(offset).forEach(entry -> apply(entry.change(), content));
    return content;
  }

  /**
   * Whether a truncation at this offset would leave a key with this prefix without its tombstone.
   */
  public boolean hasLiveKeyBefore(long offset, String prefix) {
    var live = new HashSet<String>();
    entriesFrom(0)
        .takeWhile(entry -> entry.offset() < offset)
        .map(ChangelogReader.Entry::change)
        .forEach(
            change -> {
              var key = new String(change.key(), UTF_8);
              if (change.value() == null) {
                live.remove(key);
              } else if (key.startsWith(prefix)) {
                live.add(key);
              }
            });
    return !live.isEmpty();
  }

  /** The same for a store. */
  public static Map<String, String> contentOf(StateSnapshot store) {
    var content = new TreeMap<String, String>();
    store.changesSince(StateSnapshot.EMPTY, change -> apply(change, content));
    return content;
  }

  private static void apply(StateSnapshot.Change change, Map<String, String> content) {
    var hex = HexFormat.of();
    content.compute(
        hex.formatHex(change.key()),
        (key, earlier) ->
            change.value() == null
                ? null
                : hex.formatHex(change.value()) + " at " + change.writtenAt());
  }

  /** The size of these offsets without compaction. */
  public long bytes(long from, long to) {
    return LongStream.range(from, to).map(offset -> sizes.getOrDefault(offset, MARKER_BYTES)).sum();
  }

  void wasRead(long from, long to) {
    bytesRead += bytes(from, to);
  }

  /** How much all restores have read. */
  public long bytesRead() {
    return bytesRead;
  }

  private static ChangelogReader.Entry entryOf(long offset, OutputRecord record) {
    return ChangelogUpdate.entry(
        offset,
        record.key(),
        record.value(),
        name ->
            record.headers().stream()
                .filter(header -> header.name().equals(name))
                .map(RecordHeader::value)
                .findFirst()
                .orElse(null));
  }
}
