package io.hamstring.cli.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;
import java.util.Objects;

/** Adds up the amounts of each key, and deletes a sum of 0. Its variable FACTOR multiplies them. */
public final class BalanceStage implements StatefulRecordProcessor {

  @Override
  public void process(InputRecord record, StateStore store, RecordOutput output) {
    var account = new String(record.key(), UTF_8);
    long amount = Long.parseLong(record.text()) * Long.parseLong(System.getenv("FACTOR"));
    long sum = Long.parseLong(Objects.requireNonNullElse(store.getText(account), "0")) + amount;
    if (sum == 0) {
      store.delete(account);
    } else {
      store.putText(account, Long.toString(sum));
    }
    output.send(record.key(), Long.toString(sum));
  }
}
