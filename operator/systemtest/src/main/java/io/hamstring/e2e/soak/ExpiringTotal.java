package io.hamstring.e2e.soak;

import io.hamstring.e2e.nodes.PaymentStages;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;
import java.time.Duration;

/** Writes the totals, and keeps each payment for a minute. Only expiry limits its state. */
public final class ExpiringTotal implements StatefulRecordProcessor {

  private final PaymentStages.Total total = new PaymentStages.Total();

  @Override
  public void process(InputRecord record, StateStore store, RecordOutput output) {
    if (store.get(record.value()) != null) {
      output.reject("the state has this payment already");
      return;
    }
    store.put(record.value(), new byte[100], Duration.ofMinutes(1));
    total.process(record, store, output);
  }
}
