package io.hamstring.e2e.scenario;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Numbers the records of a partition. A record that names an existing file ends the process. */
public final class FragileCounter implements StatefulRecordProcessor {

  @Override
  public void process(InputRecord record, StateStore store, RecordOutput output) {
    if (Files.isRegularFile(Path.of(record.text()))) {
      Runtime.getRuntime().halt(1);
    }
    var before = store.getText("count");
    var count = Long.toString(before == null ? 1 : Long.parseLong(before) + 1);
    store.putText("count", count, Duration.ofDays(1));
    output.send(record.key(), count);
  }
}
