package io.hamstring.cli.apiserver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Stores all objects, and the latest changes for watches. One lock guards everything. A stored
 * object is never modified, only replaced.
 */
final class ObjectStore {

  private static final int MAX_CHANGES = 20_000;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final NavigableMap<ObjectKey, ObjectNode> objects =
      new TreeMap<>(
          Comparator.comparing(ObjectKey::type)
              .thenComparing(ObjectKey::namespace)
              .thenComparing(ObjectKey::name));
  private final Set<String> uids = new HashSet<>();
  private final Deque<Change> changes = new ArrayDeque<>();
  private long version = 1;
  private boolean closed;

  /**
   * The key of an object.
   *
   * @param type {@link ResourceType#id()}
   * @param namespace empty for cluster-scoped kinds
   */
  record ObjectKey(String type, String namespace, String name) {

    static ObjectKey of(ResourceType type, JsonNode object) {
      var namespace = object.path("metadata").path("namespace").asText();
      return new ObjectKey(type.id(), namespace, Json.name(object));
    }
  }

  /**
   * One change of an object.
   *
   * @param before empty if the object was created
   * @param after for a deletion, the last state with the new version
   */
  record Change(
      long version,
      ObjectKey key,
      Optional<ObjectNode> before,
      ObjectNode after,
      boolean isDeletion) {

    /**
     * Returns the type of the event that a watch with this selector sends, or empty for none. An
     * object that no longer matches the selector is reported as deleted.
     */
    Optional<String> eventType(ObjectSelector selector) {
      var matched = selector.covers(key) && before.filter(selector::matches).isPresent();
      if (selector.covers(key) && !isDeletion && selector.matches(after)) {
        return Optional.of(matched ? "MODIFIED" : "ADDED");
      }
      return matched ? Optional.of("DELETED") : Optional.empty();
    }
  }

  /** Runs {@code work} while no other thread can read or write, and returns its result. */
  <T> T withLock(Supplier<T> work) {
    lock.lock();
    try {
      return work.get();
    } finally {
      lock.unlock();
    }
  }

  Optional<ObjectNode> find(ObjectKey key) {
    return withLock(() -> Optional.ofNullable(objects.get(key)));
  }

  /** Returns the selected objects, ordered by namespace and name. */
  List<ObjectNode> select(ObjectSelector selector) {
    return withLock(
        () ->
            objects
                .tailMap(new ObjectKey(selector.type(), selector.namespace(), ""), true)
                .entrySet()
                .stream()
                .takeWhile(entry -> entry.getKey().type().equals(selector.type()))
                .filter(entry -> selector.covers(entry.getKey()))
                .map(NavigableMap.Entry::getValue)
                .filter(selector::matches)
                .toList());
  }

  /** Returns the keys of all objects of any kind that match {@code predicate}. */
  List<ObjectKey> keysOf(Predicate<ObjectNode> predicate) {
    return withLock(
        () ->
            objects.entrySet().stream()
                .filter(entry -> predicate.test(entry.getValue()))
                .map(NavigableMap.Entry::getKey)
                .toList());
  }

  /** Whether an object of any kind has this {@code metadata.uid}. */
  boolean containsUid(String uid) {
    return withLock(() -> uids.contains(uid));
  }

  /** Returns the resource version of the latest change. */
  long version() {
    return withLock(() -> version);
  }

  /** Stores {@code object} and sets its next resource version. */
  ObjectNode put(ObjectKey key, ObjectNode object) {
    return withLock(
        () -> {
          setNextVersion(object);
          var before = Optional.ofNullable(objects.put(key, object));
          uids.add(Json.uid(object));
          record(new Change(version, key, before, object, false));
          return object;
        });
  }

  /** Removes the object with this key and returns its last state. */
  ObjectNode remove(ObjectKey key) {
    return withLock(
        () -> {
          var before = objects.remove(key);
          uids.remove(Json.uid(before));
          var last = before.deepCopy();
          setNextVersion(last);
          record(new Change(version, key, Optional.of(before), last, true));
          return last;
        });
  }

  private void setNextVersion(ObjectNode object) {
    version++;
    Json.metadata(object).put("resourceVersion", Long.toString(version));
  }

  private void record(Change change) {
    changes.addLast(change);
    if (changes.size() > MAX_CHANGES) {
      changes.removeFirst();
    }
    changed.signalAll();
  }

  /**
   * Returns the changes after version {@code seen}. Waits up to {@code millis} for the first one.
   */
  List<Change> awaitChanges(long seen, long millis) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      var left = TimeUnit.MILLISECONDS.toNanos(millis);
      while (version <= seen && left > 0 && !closed) {
        left = changed.awaitNanos(left);
      }
      var oldest = changes.isEmpty() ? version : changes.getFirst().version() - 1;
      if (seen < oldest) {
        throw new ApiException(410, "Expired", "too old resource version: " + seen);
      }
      var after = new ArrayDeque<Change>();
      var newestFirst = changes.descendingIterator();
      while (newestFirst.hasNext()) {
        var change = newestFirst.next();
        if (change.version() <= seen) {
          break;
        }
        after.addFirst(change);
      }
      return List.copyOf(after);
    } finally {
      lock.unlock();
    }
  }

  /** Removes the history of changes. */
  void compact() {
    withLock(
        () -> {
          changes.clear();
          changed.signalAll();
          return version;
        });
  }

  boolean isClosed() {
    return withLock(() -> closed);
  }

  /** Ends all waiting calls. */
  void close() {
    withLock(
        () -> {
          closed = true;
          changed.signalAll();
          return closed;
        });
  }
}
