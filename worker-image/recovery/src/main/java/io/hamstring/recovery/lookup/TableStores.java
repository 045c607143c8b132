package io.hamstring.recovery.lookup;

import io.hamstring.contract.settings.LookupTableSettings;
import io.hamstring.recovery.client.TableClient;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.internal.storage.LookupTableStore;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** The stores of a stage's lookup tables. The stage receives them before a loop fills them. */
public final class TableStores {

  private final List<Table> tables;

  private record Table(
      LookupTableStore store, AtomicBoolean isWritten, LookupTableSettings settings) {}

  public TableStores(List<LookupTableSettings> settings) {
    tables =
        settings.stream()
            .map(table -> new Table(new LookupTableStore(table.name()), new AtomicBoolean(), table))
            .toList();
  }

  /** The read-only views for the stage's {@code init}. */
  public LookupTables forStage() {
    return LookupTables.of(tables.stream().map(Table::store).toList());
  }

  /** The tables for one loop. */
  public List<TableSource> sources(TableClient client) {
    return tables.stream()
        .map(table -> new TableSource(table.store(), table.isWritten(), table.settings(), client))
        .toList();
  }
}
