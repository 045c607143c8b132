package io.hamstring.operator.runtime;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.Collection;
import java.util.Set;

/**
 * A bidirectional multimap, which finds the values of a key and the keys of a value without a scan.
 * Thread-safe.
 */
public final class Index<K, V> {

  private final SetMultimap<K, V> valuesByKey = HashMultimap.create(0, 1);
  private final SetMultimap<V, K> keysByValue = HashMultimap.create();

  /** Adds these keys to the value's existing keys. */
  public synchronized void add(V value, Collection<K> keys) {
    keysByValue.putAll(value, keys);
    keys.forEach(key -> valuesByKey.put(key, value));
  }

  /** Replaces the value's keys, and returns its previous keys. */
  public synchronized Set<K> replace(V value, Collection<K> keys) {
    var before = keysByValue.removeAll(value);
    before.forEach(key -> valuesByKey.remove(key, value));
    add(value, keys);
    return before;
  }

  public synchronized boolean hasKey(K key) {
    return valuesByKey.containsKey(key);
  }

  public synchronized Set<V> valuesOf(K key) {
    return Set.copyOf(valuesByKey.get(key));
  }

  public synchronized Set<K> keysOf(V value) {
    return Set.copyOf(keysByValue.get(value));
  }
}
