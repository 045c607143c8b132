package io.hamstring.e2e.drill;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * A test stage that detects wrong state in a chain of stages. The stage with {@code role: first}
 * prepends each record's source partition and offset to its value. Every stage counts the records
 * per source partition. If the state is correct, the count equals the next record's source offset;
 * otherwise the stage rejects the record. With {@code role: broken}, the stage rejects every
 * record.
 */
public final class SequenceStage implements StatefulRecordProcessor {

  private String role;

  @Override
  public void init(StageContext context) {
    role = String.valueOf(context.config().get("role"));
  }

  @Override
  public void process(InputRecord record, StateStore store, RecordOutput output) {
    var value =
        role.equals("first")
            ? record.partition().number() + " " + record.offset() + " " + record.text()
            : record.text();
    var fields = value.split(" ", 3);
    var partition = fields[0];
    var count = Objects.requireNonNullElse(store.getText(partition), "0");
    if (role.equals("broken")) {
      output.reject("the new version has a defect");
    } else if (!count.equals(fields[1])) {
      output.reject("the state has counted " + count + " records before offset " + fields[1]);
    } else {
      store.putText(partition, Long.toString(Long.parseLong(count) + 1));
      output.send(partition.getBytes(StandardCharsets.UTF_8), value);
    }
  }
}
