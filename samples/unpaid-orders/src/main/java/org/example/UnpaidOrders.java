package org.example;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.Timer;
import io.hamstring.stage.TimerProcessor;
import io.hamstring.stage.Timers;
import java.io.IOException;
import java.time.Duration;

/**
 * Reports each order that is not paid within 30 minutes. The key is the shop, and each open order
 * has a timer that is named after the order.
 */
public final class UnpaidOrders implements TimerProcessor {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final long TIMEOUT = Duration.ofMinutes(30).toMillis();

  @Override
  public void process(InputRecord record, StateStore store, Timers timers, RecordOutput output)
      throws IOException {
    var event = JSON.readTree(record.value());
    var order = event.required("orderId").asText();
    if (event.required("type").asText().equals("order")) {
      timers.set(record.key(), order, record.timestamp() + TIMEOUT);
    } else {
      timers.cancel(record.key(), order);
    }
  }

  @Override
  public void onTimer(Timer timer, StateStore store, Timers timers, RecordOutput output) {
    output.send(timer.key(), JSON.createObjectNode().put("orderId", timer.name()).toString());
  }
}
