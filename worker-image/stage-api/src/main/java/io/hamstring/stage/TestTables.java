package io.hamstring.stage;

import io.hamstring.stage.internal.storage.LookupTableStore;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The lookup tables of a {@link StageTestDriver}. Every table that the stage requests exists. */
final class TestTables {

  private final Map<String, LookupTableStore> stores = new ConcurrentHashMap<>();

  /** The tables that the stage requested in {@code init}; null until {@code init} has returned. */
  private volatile Set<String> requestedInInit;

  /** Runs the stage's {@code init}, during which the tables cannot be read, as in a worker. */
  void initialize(Consumer<LookupTables> init) {
    init.accept(new LookupTables(name -> new LookupTable(store(name))));
    stores.values().forEach(LookupTableStore::finishLoad);
    requestedInInit = new TreeSet<>(stores.keySet());
  }

  /** Sets a row, or deletes it if the value is null. */
  void put(String table, byte[] key, byte[] value) {
    Objects.requireNonNull(key, "the key of a row is null; a worker ignores such records");
    if (!requestedInInit.isEmpty() && !stores.containsKey(table)) {
      throw new IllegalArgumentException(
          "the stage did not request a lookup table named \"%s\" in init; use one of %s"
              .formatted(table, requestedInInit));
    }
    store(table).put(key, value, Long.MAX_VALUE);
  }

  private LookupTableStore store(String name) {
    return stores.computeIfAbsent(
        name,
        added -> {
          var store = new LookupTableStore(added);
          if (requestedInInit != null) {
            store.finishLoad();
          }
          return store;
        });
  }
}
