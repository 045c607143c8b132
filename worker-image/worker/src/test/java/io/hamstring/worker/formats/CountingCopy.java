package io.hamstring.worker.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;

/**
 * Copies each record to one topic, and orders also to another. Headers have the number of records
 * so far, and the version of the Avro that the stage finds.
 */
public final class CountingCopy implements StatefulRecordProcessor {

  static final String ALL = "copies";
  static final String ORDERS = "order-copies";

  @Override
  public void process(InputRecord record, StateStore store, RecordOutput output)
      throws ClassNotFoundException {
    var before = store.get("count");
    var count = String.valueOf(before == null ? 1 : Long.parseLong(new String(before, UTF_8)) + 1);
    store.put("count", count.getBytes(UTF_8));
    var avro = Class.forName("org.apache.avro.Schema").getPackage().getImplementationVersion();
    output.header("count", count).header("avro", avro).send(ALL, record.key(), record.value());
    if (record.value() != null && record.text().contains("\"amount\"")) {
      output.send(ORDERS, record.key(), record.value());
    }
  }
}
