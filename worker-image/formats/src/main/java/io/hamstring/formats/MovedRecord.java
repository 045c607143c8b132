package io.hamstring.formats;

import io.hamstring.stage.InputRecord;

/** A record read from a topic other than the one it was produced to, such as a dead letter. */
public interface MovedRecord extends InputRecord {

  /**
   * The topic whose subjects are used to look up the record's schemas: {@link #firstTopic()}, or
   * any input if that is unknown. The subject only selects the registry context.
   */
  String schemaTopic();
}
