package io.hamstring.stage.internal.storage;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * For each key that is in several partitions of a lookup table, the latest records of the
 * partitions that do not provide its row. Keeping them makes the row independent of the order in
 * which the partitions are read. Immutable.
 *
 * @param keys the number of entries in the tree, each of which contains the records of one key
 * @param bytes the memory of the tree
 */
record OutrankedRows(ImmutableTree tree, long keys, long bytes) {

  static final OutrankedRows NONE = new OutrankedRows(ImmutableTree.EMPTY, 0, 0);

  /** The record that provides a key's row, and the outranked records of all keys. */
  record Ranking(StateEntry winner, OutrankedRows outranked) {}

  /**
   * Ranks a key's records after a change. All are {@link StampedRows}.
   *
   * @param current the key's previous winner, or null
   */
  Ranking rank(StateEntry current, StateEntry change) {
    var known = keys == 0 ? null : tree.find(change.key());
    int partition = StampedRows.partitionOf(change);
    if (known == null && (current == null || StampedRows.partitionOf(current) == partition)) {
      return new Ranking(change, this);
    }
    var latest = unpack(known);
    if (current != null) {
      latest.put(StampedRows.partitionOf(current), current);
    }
    latest.put(partition, change);
    var winner = Collections.max(latest.values(), StampedRows.PRECEDENCE);
    latest.remove(StampedRows.partitionOf(winner));
    var packed = pack(change.key(), latest.values());
    return new Ranking(
        winner,
        new OutrankedRows(
            tree.with(packed),
            known == null ? keys + 1 : keys,
            bytes + packed.memory() - (known == null ? 0 : known.memory())));
  }

  private static StateEntry pack(byte[] key, Collection<StateEntry> rows) {
    var contents = rows.stream().map(StateEntry::content).toList();
    var packed =
        ByteBuffer.allocate(contents.stream().mapToInt(one -> Integer.BYTES + one.length).sum());
    contents.forEach(content -> packed.putInt(content.length).put(content));
    return StateEntry.row(key, packed.array());
  }

  private static Map<Integer, StateEntry> unpack(StateEntry packed) {
    var byPartition = new HashMap<Integer, StateEntry>();
    var buffer = ByteBuffer.wrap(packed == null ? new byte[0] : packed.content());
    while (buffer.hasRemaining()) {
      var content = new byte[buffer.getInt()];
      buffer.get(content);
      var row = StateEntry.row(packed.key(), content);
      byPartition.put(StampedRows.partitionOf(row), row);
    }
    return byPartition;
  }
}
