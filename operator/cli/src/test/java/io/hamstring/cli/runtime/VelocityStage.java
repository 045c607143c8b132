package io.hamstring.cli.runtime;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTable;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;
import java.util.Objects;

/**
 * Appends the merchant's category and the card's number of payments to each payment. The key is the
 * card, and the value is the payment's ID and its merchant.
 */
public final class VelocityStage implements StatefulRecordProcessor {

  private LookupTable merchants;

  @Override
  public void init(StageContext context, LookupTables tables) {
    merchants = tables.get("merchants");
  }

  @Override
  public void process(InputRecord record, StateStore store, RecordOutput output) {
    var category = merchants.getText(record.text().split(" ")[1]);
    long count = Long.parseLong(Objects.toString(store.getText(record.keyText()), "0")) + 1;
    store.putText(record.keyText(), Long.toString(count));
    output.send(record.key(), record.text() + " " + category + " " + count);
  }
}
