package io.hamstring.e2e.cluster;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTable;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.StageContext;

/**
 * Copies each numbered record. With {@code config.table}, it rejects the record unless that lookup
 * table contains the record itself, and the older record with half its number.
 */
public final class RowCheckStage implements RecordProcessor {

  private LookupTable table;

  @Override
  public void init(StageContext context, LookupTables tables) {
    var name = context.config().get("table");
    table = name == null ? null : tables.get(name.toString());
  }

  @Override
  public void process(InputRecord record, RecordOutput output) {
    if (table == null || hasRowsFor(record)) {
      output.send(record.key(), record.value());
    } else {
      output.reject("the table lacks a row for record " + record.keyText());
    }
  }

  private boolean hasRowsFor(InputRecord record) {
    int older = Integer.parseInt(record.keyText()) / 2;
    return record.text().equals(table.getText(record.key())) && table.get("" + older) != null;
  }
}
