package io.hamstring.bench.state;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;
import java.time.Duration;

/** The deduplication recipe from the manual. */
public final class Deduplicate implements StatefulRecordProcessor {

  @Override
  public void process(InputRecord event, StateStore seen, RecordOutput output) {
    if (event.key() == null) {
      throw new RecordRejectedException("the key must be the ID of the event");
    }
    if (seen.get(event.key()) == null) {
      seen.putText(event.key(), "seen", Duration.ofHours(1));
      output.headers(event.headers()).send(event.key(), event.value());
    }
  }
}
