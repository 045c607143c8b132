package io.hamstring.recovery.lookup;

import io.hamstring.recovery.client.TableClient;
import io.hamstring.stage.LookupTableStore;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A lookup table's store, which the stage reads, and the topic from which a loop fills it.
 *
 * @param isWritten set while a loop writes to the store. The loops of a library processor that is
 *     stopped and started again share their stores, and can overlap briefly.
 */
public record TableSource(
    LookupTableStore store, AtomicBoolean isWritten, String topic, TableClient client) {

  /** A table whose store belongs to a single loop. */
  public TableSource(LookupTableStore store, String topic, TableClient client) {
    this(store, new AtomicBoolean(), topic, client);
  }
}
