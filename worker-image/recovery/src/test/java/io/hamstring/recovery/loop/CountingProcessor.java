package io.hamstring.recovery.loop;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.Result;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulStageProcessor;
import java.time.Duration;

/**
 * Counts equal values and writes {@code value=count}. {@code -a} deletes the count of {@code a},
 * {@code ~a} evicts it, {@code +500} stores 500 bytes, {@code late} counts two late events, and
 * {@code reject} and {@code throw} fail after they have changed the store.
 */
record CountingProcessor(int lookBack, boolean isNonBlocking) implements StatefulStageProcessor {

  /** Timestamps are offsets. */
  private static final Duration TIME_TO_LIVE = Duration.ofMillis(20);

  @Override
  public Result<Void> process(Batch batch, StateStore store) throws Exception {
    return StatefulStageProcessor.of(CountingProcessor::count).process(batch, store);
  }

  private static void count(InputRecord record, StateStore store, RecordOutput output) {
    var text = record.text();
    if (text.startsWith("-")) {
      store.delete(text.substring(1));
    } else if (text.startsWith("~")) {
      store.evict(text.substring(1).getBytes(UTF_8));
    } else if (text.startsWith("+")) {
      store.put(record.id(), new byte[Integer.parseInt(text)]);
    } else if ("late".equals(text)) {
      store.countLate(2);
    } else if ("throw".equals(text)) {
      store.putText("a", "1000");
      throw new IllegalArgumentException("bad record");
    } else if ("reject".equals(text)) {
      store.putText("a", "1000");
      output.reject("bad record");
    } else {
      var known = store.getText(text);
      var count = String.valueOf(known == null ? 1 : Long.parseLong(known) + 1);
      store.putText(text, count, TIME_TO_LIVE);
      output.send(Scenario.OUT, null, (text + "=" + count).getBytes(UTF_8));
    }
  }
}
