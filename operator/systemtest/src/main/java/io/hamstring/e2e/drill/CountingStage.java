package io.hamstring.e2e.drill;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;
import java.util.Objects;

/**
 * Counts records, and copies them with a {@link FaultyStage}. With {@code layout: new}, it stores
 * state in a format that the old layout cannot read, and rejects all but its first records. It runs
 * in the worker's image, and so uses only the stage API.
 */
public final class CountingStage implements StatefulRecordProcessor {

  private static final String KEY = "count";
  private static final String FULL = "#####";

  private final FaultyStage copier = new FaultyStage();

  private boolean hasNewFormat;

  @Override
  public void init(StageContext context) {
    hasNewFormat = "new".equals(context.config().get("layout"));
    copier.init(context);
  }

  @Override
  public void process(InputRecord record, StateStore store, RecordOutput output)
      throws InterruptedException {
    var count = Objects.requireNonNullElse(store.getText(KEY), "0");
    if (hasNewFormat && count.endsWith(FULL)) {
      output.reject("the new version has a defect");
      return;
    }
    store.putText(KEY, hasNewFormat ? count + "#" : Long.toString(Long.parseLong(count) + 1));
    copier.process(record, output);
  }
}
