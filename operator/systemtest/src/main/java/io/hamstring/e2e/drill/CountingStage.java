package io.hamstring.e2e.drill;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;
import java.io.IOException;
import java.util.Objects;

/**
 * A test stage that counts records in its state store, and copies them with a {@link FaultyStage}.
 * The setting {@code layout: new} simulates a defective version. That version stores its state in a
 * format that the old version cannot read, and rejects every record after the first five that it
 * processes in a partition. The stage runs in the worker's image, so it uses only the stage API.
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
      throws InterruptedException, IOException {
    var count = Objects.requireNonNullElse(store.getText(KEY), "0");
    if (hasNewFormat && count.endsWith(FULL)) {
      output.reject("the new version has a defect");
      return;
    }
    store.putText(KEY, hasNewFormat ? count + "#" : Long.toString(Long.parseLong(count) + 1));
    copier.process(record, output);
  }
}
