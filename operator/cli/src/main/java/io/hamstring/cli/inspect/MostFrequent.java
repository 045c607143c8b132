package io.hamstring.cli.inspect;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Counts keys in bounded memory. When the limit is reached, the less frequent half of the keys is
 * evicted. This leaves room for a frequent key that appears only after many unique keys, such as
 * messages that contain an ID.
 *
 * @param <K> the type of the counted keys
 * @param <V> the type of the value that is stored with each key
 */
final class MostFrequent<K, V> {

  private final int limit;
  private final Map<K, Entry<V>> entries = new LinkedHashMap<>();
  private boolean hasForgotten;

  /**
   * What is known about a key.
   *
   * @param isComplete false if the key may have been evicted earlier, so that the count is a lower
   *     bound
   */
  record Entry<V>(V value, long count, boolean isComplete) {

    String countText() {
      return (isComplete ? "" : "at least ") + count;
    }
  }

  MostFrequent(int limit) {
    this.limit = limit;
  }

  /**
   * Increments the key's count, and returns the value stored with the key. For a new key, {@code
   * firstValue} supplies that value.
   */
  V add(K key, Supplier<V> firstValue) {
    if (entries.size() == limit && !entries.containsKey(key)) {
      entries.entrySet().stream()
          .sorted(Map.Entry.comparingByValue(byFallingCount()))
          .skip(limit / 2)
          .map(Map.Entry::getKey)
          .toList()
          .forEach(entries::remove);
      hasForgotten = true;
    }
    return entries
        .compute(
            key,
            (_, entry) ->
                entry == null
                    ? new Entry<>(firstValue.get(), 1, !hasForgotten)
                    : new Entry<>(entry.value(), entry.count() + 1, entry.isComplete()))
        .value();
  }

  /** The entries by descending count, with ties in insertion order. */
  List<Entry<V>> largestFirst() {
    return entries.values().stream().sorted(byFallingCount()).toList();
  }

  private Comparator<Entry<V>> byFallingCount() {
    return Comparator.comparingLong(entry -> -entry.count());
  }
}
