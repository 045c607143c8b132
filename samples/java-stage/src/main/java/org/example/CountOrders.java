package org.example;

import com.google.gson.Gson;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;

/**
 * Emits the customer's running totals for each order. No order is lost or counted twice after a
 * crash.
 */
public final class CountOrders implements StatefulRecordProcessor {

  private static final Gson GSON = new Gson();

  record Totals(long orders, long cents) {}

  @Override
  public void process(InputRecord record, StateStore store, RecordOutput output) {
    var order = Order.parse(record.text());
    var stored = store.getText(order.customer());
    var before = stored == null ? new Totals(0, 0) : GSON.fromJson(stored, Totals.class);
    var after = GSON.toJson(new Totals(before.orders + 1, before.cents + order.cents()));
    store.putText(order.customer(), after);
    output.send(record.key(), after);
  }
}
