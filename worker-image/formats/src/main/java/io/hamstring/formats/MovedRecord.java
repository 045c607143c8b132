package io.hamstring.formats;

import io.hamstring.stage.InputRecord;

/** A record that is read from another topic than its producer's, such as a dead letter. */
public interface MovedRecord extends InputRecord {

  /** The topic that the record came from, whose subjects have its schemas. */
  String firstTopic();
}
