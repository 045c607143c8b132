package io.hamstring.dns.detector;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a detector remembers about the clients of a partition, by key. Immutable. Its size is
 * limited: the entries that were not updated for the longest time are dropped first. It consists of
 * many small maps, so that an update copies only few entries.
 *
 * @param <V> the type of the entries; they must not change after they were added
 */
public final class PartitionState<V extends PartitionState.Entry> {

  private static final int PARTS = 256;

  /** Each part lists the least recently updated entry first. */
  private final List<Map<String, V>> parts;

  private final long size;

  public PartitionState() {
    this(Collections.nCopies(PARTS, Map.of()), 0);
  }

  private PartitionState(List<Map<String, V>> parts, long size) {
    this.parts = parts;
    this.size = size;
  }

  /** An entry of limited size. */
  public interface Entry {

    /** How much of the limit this entry uses. An entry of size 0 is removed. */
    int size();

    /** The time of the newest query, in microseconds since 1970. */
    long latest();
  }

  /** Returns the entry, or null. */
  public V get(String key) {
    return parts.get(part(key)).get(key);
  }

  public long size() {
    return size;
  }

  public int count() {
    return parts.stream().mapToInt(Map::size).sum();
  }

  public PartitionState<V> with(Map<String, V> updated, int maxSize) {
    if (updated.isEmpty()) {
      return this;
    }
    var copies = new HashMap<Integer, Map<String, V>>();
    long newSize = size;
    for (var entry : updated.entrySet()) {
      int part = part(entry.getKey());
      var copy = copies.computeIfAbsent(part, p -> new LinkedHashMap<>(parts.get(p)));
      var before = copy.remove(entry.getKey());
      newSize += entry.getValue().size() - (before == null ? 0 : before.size());
      if (entry.getValue().size() > 0) {
        copy.put(entry.getKey(), entry.getValue());
      }
    }
    while (newSize > maxSize) {
      newSize -= removeOldest(copies);
    }
    return new PartitionState<>(
        Stream.iterate(0, part -> part < PARTS, part -> part + 1)
            .map(part -> copies.getOrDefault(part, parts.get(part)))
            .toList(),
        newSize);
  }

  /** Removes the oldest entry of all parts and returns its size. */
  private int removeOldest(Map<Integer, Map<String, V>> copies) {
    int oldestPart = 0;
    String oldestKey = null;
    long oldest = Long.MAX_VALUE;
    for (int part = 0; part < PARTS; part++) {
      var entries = copies.getOrDefault(part, parts.get(part)).entrySet().iterator();
      if (entries.hasNext()) {
        var first = entries.next();
        if (oldestKey == null || first.getValue().latest() < oldest) {
          oldest = first.getValue().latest();
          oldestKey = first.getKey();
          oldestPart = part;
        }
      }
    }
    return copies
        .computeIfAbsent(oldestPart, p -> new LinkedHashMap<>(parts.get(p)))
        .remove(oldestKey)
        .size();
  }

  private static int part(String key) {
    int hash = key.hashCode() * 0x9e3779b1;
    return hash >>> 24;
  }
}
