package io.hamstring.e2e.cluster;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Copies the numbered records of one partition, and rejects a record if the input is not in time
 * order or the state is wrong. Records are numbered in the order of their timestamps, so whenever
 * the time advances, the state must have counted each number up to the highest one.
 */
public final class TimeOrderStage implements StatefulRecordProcessor {

  private static final Pattern NUMBER = Pattern.compile("r([0-9]+)\\.example\\.org");

  @Override
  public void process(InputRecord record, StateStore store, RecordOutput output) {
    long time = stored(store, "time");
    long count = stored(store, "count");
    long end = stored(store, "end");
    if (record.timestamp() < time) {
      output.reject("the timestamp " + record.timestamp() + " follows " + time);
    } else if (record.timestamp() > time && count != end) {
      output.reject("the state has counted " + count + " of the first " + end + " records");
    } else {
      var number = NUMBER.matcher(record.text()).results().findFirst().orElseThrow().group(1);
      store.putText("time", Long.toString(record.timestamp()));
      store.putText("count", Long.toString(count + 1));
      store.putText("end", Long.toString(Math.max(end, Long.parseLong(number) + 1)));
      output.send(record.key(), record.value());
    }
  }

  private static long stored(StateStore store, String key) {
    return Long.parseLong(Objects.requireNonNullElse(store.getText(key), "0"));
  }
}
