package org.example;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;

/**
 * Emits the customer's running totals for each order. No order is lost or counted twice after a
 * crash. For a stateless stage, implement {@link io.hamstring.stage.RecordProcessor} instead.
 */
public final class OrderTotals implements StatefulRecordProcessor {

  private static final Gson GSON = new Gson();

  record Order(String item, long cents) {}

  record Totals(long orders, long cents) {}

  @Override
  public void process(InputRecord record, StateStore store, RecordOutput output) {
    Order order;
    try {
      order = GSON.fromJson(record.text(), Order.class);
    } catch (JsonParseException invalid) {
      throw new RecordRejectedException("the value is not an order: " + invalid.getMessage());
    }
    var customer = record.key();
    if (customer == null || order == null || order.cents() <= 0) {
      throw new RecordRejectedException("an order needs a customer as its key, and cents above 0");
    }

    var stored = store.getText(customer);
    var before = stored == null ? new Totals(0, 0) : GSON.fromJson(stored, Totals.class);
    var after = GSON.toJson(new Totals(before.orders() + 1, before.cents() + order.cents()));
    store.putText(customer, after);
    output.sendText("customer-totals", record.key(), after);
  }
}
