package io.hamstring.e2e.nodes;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;

/**
 * The stages of the test pipeline. They run in the worker's image, so they use only the stage API.
 * A record's key is an account, and its value is a payment number.
 */
public final class PaymentStages {

  /** The setting with which a stage fails for every record. */
  private static final String BROKEN = "broken";

  private PaymentStages() {}

  /**
   * Drops every tenth payment. The stage is deliberately slow, so that most faults happen while it
   * is processing a record.
   */
  public static final class Check implements RecordProcessor {

    private static final long MAX_MILLIS = 400;

    private boolean isBroken;

    @Override
    public void init(StageContext context) {
      isBroken = context.config().containsKey(BROKEN);
    }

    @Override
    public void process(InputRecord record, RecordOutput output) throws InterruptedException {
      failIf(isBroken);
      long payment = Long.parseLong(record.text());
      Thread.sleep(payment * 37 % MAX_MILLIS);
      if (payment % 10 != 0) {
        output.send(record.key(), record.value());
      }
    }
  }

  /** Writes each payment with the count and the sum of its account's payments. */
  public static final class Total implements StatefulRecordProcessor {

    private boolean isBroken;

    @Override
    public void init(StageContext context) {
      isBroken = context.config().containsKey(BROKEN);
    }

    @Override
    public void process(InputRecord record, StateStore store, RecordOutput output) {
      long count = add(store, "count of " + record.keyText(), 1);
      long sum = add(store, "sum of " + record.keyText(), Long.parseLong(record.text()));
      // Fail only after the state was updated, so that the worker has changes to undo.
      failIf(isBroken);
      output.send(record.key(), record.text() + " count=" + count + " sum=" + sum);
    }

    private static long add(StateStore store, String key, long amount) {
      var before = store.getText(key);
      long after = (before == null ? 0 : Long.parseLong(before)) + amount;
      store.putText(key, Long.toString(after));
      return after;
    }
  }

  private static void failIf(boolean isBroken) {
    if (isBroken) {
      throw new IllegalStateException("this version has the setting '" + BROKEN + "'");
    }
  }
}
