package io.hamstring.bench.time;

import io.hamstring.bench.workload.Work;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.Timer;
import io.hamstring.stage.TimerProcessor;
import io.hamstring.stage.Timers;
import io.hamstring.support.Json;
import java.nio.ByteBuffer;
import java.util.Map;

/**
 * Reports each order that is not paid before its timeout, and counts the orders per shop and
 * window. The key is the shop. {@code timers.py} contains the same job in Python.
 */
public final class OrderJob implements TimerProcessor {

  static final String UNPAID = "unpaid";

  private static final String WINDOW = "window";
  private static final String TIMEOUT = "timeout";

  private long timeoutMillis;
  private long windowMillis;

  static Map<String, Object> config(TimeScale scale) {
    return Map.of(TIMEOUT, scale.timeoutMillis(), WINDOW, scale.windowMillis());
  }

  static String alert(String order) {
    return UNPAID + " " + order;
  }

  static String count(long windowEnd, long orders) {
    return "count " + windowEnd + " " + orders;
  }

  @Override
  public void init(StageContext context) {
    timeoutMillis = ((Number) context.config().get(TIMEOUT)).longValue();
    windowMillis = ((Number) context.config().get(WINDOW)).longValue();
  }

  @Override
  public void process(InputRecord record, StateStore store, Timers timers, RecordOutput output) {
    var event = Json.line(record.value()).orElseThrow();
    var order = event.get("order").asText();
    if (event.get("payment").asBoolean()) {
      timers.cancel(record.key(), order);
    } else {
      timers.set(record.key(), order, record.timestamp() + timeoutMillis);
      timers.set(record.key(), WINDOW, (record.timestamp() / windowMillis + 1) * windowMillis);
      store.put(record.key(), Work.increment(store.get(record.key())));
    }
  }

  @Override
  public void onTimer(Timer timer, StateStore store, Timers timers, RecordOutput output) {
    if (timer.name().equals(WINDOW)) {
      long orders = ByteBuffer.wrap(store.get(timer.key())).getLong();
      output.send(timer.key(), count(timer.time(), orders));
      store.delete(timer.key());
    } else {
      output.send(timer.key(), alert(timer.name()));
    }
  }
}
