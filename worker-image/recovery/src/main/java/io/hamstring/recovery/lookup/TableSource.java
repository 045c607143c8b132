package io.hamstring.recovery.lookup;

import io.hamstring.contract.settings.LookupTableSettings;
import io.hamstring.recovery.client.TableClient;
import io.hamstring.stage.internal.storage.LookupTableStore;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A lookup table's store, which the stage reads, and the topic from which a loop fills it.
 *
 * @param isWritten a lock that is set while a processing loop writes to the store. When a library
 *     processor is restarted, its old and new loops share the store and can overlap briefly.
 * @param client shared by all tables of the loop
 */
public record TableSource(
    LookupTableStore store,
    AtomicBoolean isWritten,
    LookupTableSettings settings,
    TableClient client) {

  public String topic() {
    return settings.topic();
  }
}
