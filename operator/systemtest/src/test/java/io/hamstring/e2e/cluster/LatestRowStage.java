package io.hamstring.e2e.cluster;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTable;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.StageContext;
import java.nio.charset.StandardCharsets;

/**
 * Writes the number of each record into one row. With {@code config.table}, it copies the record
 * instead, and rejects it if that row is missing or has a lower number, as it has after a rewind.
 */
public final class LatestRowStage implements RecordProcessor {

  private static final String ROW = "latest";

  private LookupTable table;

  @Override
  public void init(StageContext context, LookupTables tables) {
    var name = context.config().get("table");
    table = name == null ? null : tables.get(name.toString());
  }

  @Override
  public void process(InputRecord record, RecordOutput output) {
    if (table == null) {
      output.send(ROW.getBytes(StandardCharsets.UTF_8), record.key());
      return;
    }
    var latest = table.getText(ROW);
    if (latest != null && Integer.parseInt(latest) >= Integer.parseInt(record.keyText())) {
      output.send(record.key(), record.value());
    } else {
      output.reject("record " + record.keyText() + " has found the row " + latest);
    }
  }
}
