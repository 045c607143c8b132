package io.hamstring.recovery.lookup;

import io.hamstring.recovery.client.TableClient;
import io.hamstring.stage.LookupTableStore;

/** A lookup table's store, which the stage reads, and the topic from which the loop fills it. */
public record TableSource(LookupTableStore store, String topic, TableClient client) {}
