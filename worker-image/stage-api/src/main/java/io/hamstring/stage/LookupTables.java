package io.hamstring.stage;

import io.hamstring.stage.internal.storage.LookupTableStore;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The lookup tables of a stage, which it receives in {@code init}. */
public final class LookupTables {

  public static final LookupTables NONE = of(List.of());

  private final Function<String, LookupTable> byName;

  LookupTables(Function<String, LookupTable> byName) {
    this.byName = byName;
  }

  /** Returns read-only views of the stores. Called by the worker, not by stage code. */
  public static LookupTables of(Collection<LookupTableStore> stores) {
    var all = List.copyOf(stores);
    return new LookupTables(
        name ->
            all.stream()
                .filter(store -> store.name().equals(name))
                .findFirst()
                .map(LookupTable::new)
                .orElseThrow(() -> unknown(name, all)));
  }

  /**
   * Returns the table with this name. Call this method in {@code init}, so that a wrong name fails
   * at startup.
   *
   * @throws IllegalArgumentException if the stage has no such table; the message lists its tables
   */
  public LookupTable get(String name) {
    return byName.apply(name);
  }

  private static IllegalArgumentException unknown(String name, List<LookupTableStore> stores) {
    var valid = stores.stream().map(LookupTableStore::name).collect(Collectors.joining(", "));
    return new IllegalArgumentException(
        "the stage has no lookup table named \"%s\"; %s it to the stage's lookupTables (lookupTable(...) in the library)"
            .formatted(name, valid.isEmpty() ? "add" : "use one of [" + valid + "], or add"));
  }
}
