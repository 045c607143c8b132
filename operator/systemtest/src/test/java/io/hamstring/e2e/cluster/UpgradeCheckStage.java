package io.hamstring.e2e.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTable;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;
import java.util.Arrays;

/**
 * Copies the numbered records of one partition with their number as a JSON string in the key, and
 * rejects a record unless the state contains all earlier ones. With {@code config.table}, it reads
 * the output of such a stage, and also checks the key's Avro encoding and the lookup table's rows.
 * It uses only the stage API of the last release.
 */
public final class UpgradeCheckStage implements StatefulRecordProcessor {

  /** The magic byte, the schema ID 1 and the second branch of a union. */
  private static final String KEY_PREFIX = "\0\0\0\0\1\2";

  private LookupTable table;

  @Override
  public void init(StageContext context, LookupTables tables) {
    var name = context.config().get("table");
    table = name == null ? null : tables.get(name.toString());
  }

  @Override
  public void process(InputRecord record, StateStore store, RecordOutput output) {
    int number = Integer.parseInt(requireNonNullElse(store.getText("count"), "0"));
    store.putText("count", Integer.toString(number + 1));
    store.putText(quoted(number), record.text());
    var older = store.getText(quoted(number / 2));
    if (!Arrays.equals(record.key(), expectedKey(Integer.toString(number)))) {
      output.reject("record " + number + " has the key " + Arrays.toString(record.key()));
    } else if (older == null || !older.contains("r" + number / 2 + ".example.org")) {
      output.reject("the state has lost record " + number / 2);
    } else if (table != null && !(hasRow(number, record.text()) && hasRow(number / 2, older))) {
      output.reject("the table lacks a row for record " + number);
    } else {
      output.send(quoted(number).getBytes(UTF_8), record.value());
    }
  }

  /** Mapping v1 parses a key for a nullable string as JSON, whereas v2 would keep its quotes. */
  private byte[] expectedKey(String number) {
    var prefix = table == null ? "" : KEY_PREFIX + (char) (2 * number.length());
    return (prefix + number).getBytes(UTF_8);
  }

  private boolean hasRow(int number, String value) {
    return value.equals(table.getText(quoted(number)));
  }

  private static String quoted(int number) {
    return "\"" + number + "\"";
  }
}
