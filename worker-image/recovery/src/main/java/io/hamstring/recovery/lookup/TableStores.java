package io.hamstring.recovery.lookup;

import io.hamstring.contract.settings.LookupTableSettings;
import io.hamstring.recovery.client.TableClient;
import io.hamstring.stage.LookupTableStore;
import io.hamstring.stage.LookupTables;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The stores of a stage's lookup tables. The stage receives them before a loop fills them. */
public final class TableStores {

  private final Map<LookupTableSettings, LookupTableStore> stores = new LinkedHashMap<>();

  public TableStores(List<LookupTableSettings> tables) {
    tables.forEach(table -> stores.put(table, new LookupTableStore(table.name())));
  }

  /** The read-only views for the stage's {@code init}. */
  public LookupTables forStage() {
    return LookupTables.of(stores.values());
  }

  /**
   * The tables for one loop.
   *
   * @param clients creates a client for a topic
   */
  public List<TableSource> sources(Function<String, TableClient> clients) {
    return stores.keySet().stream()
        .map(
            table ->
                new TableSource(stores.get(table), table.topic(), clients.apply(table.topic())))
        .toList();
  }
}
