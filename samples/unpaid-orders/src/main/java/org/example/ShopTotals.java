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
import java.time.Instant;

/**
 * Totals each shop's orders in five-minute windows. A window's timer fires before any record of the
 * next window, so one entry per shop is enough.
 */
public final class ShopTotals implements TimerProcessor {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final long WINDOW = Duration.ofMinutes(5).toMillis();

  record Total(String from, long orders, long cents) {}

  @Override
  public void process(InputRecord record, StateStore store, Timers timers, RecordOutput output)
      throws IOException {
    var event = JSON.readTree(record.value());
    if (!event.required("type").asText().equals("order")) {
      return;
    }
    long start = record.timestamp() - record.timestamp() % WINDOW;
    var stored = store.get(record.key());
    var before =
        stored == null
            ? new Total(Instant.ofEpochMilli(start).toString(), 0, 0)
            : JSON.readValue(stored, Total.class);
    long cents = before.cents + event.required("cents").asLong();
    store.put(record.key(), JSON.writeValueAsBytes(new Total(before.from, before.orders + 1, cents)));
    timers.set(record.key(), "window", start + WINDOW);
  }

  @Override
  public void onTimer(Timer timer, StateStore store, Timers timers, RecordOutput output) {
    output.send(timer.key(), store.get(timer.key()));
    store.delete(timer.key());
  }
}
