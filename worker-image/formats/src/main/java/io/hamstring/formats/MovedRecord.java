package io.hamstring.formats;

import io.hamstring.stage.InputRecord;

/** A record that is read from another topic than its producer's, such as a dead letter. */
public interface MovedRecord extends InputRecord {

  /**
   * The topic in whose subjects its schemas are looked up: its {@link #firstTopic()}, or any input
   * if that is unknown. The subject only selects the context of the registry.
   */
  String schemaTopic();
}
