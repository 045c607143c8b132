package io.hamstring.formats;

import io.hamstring.stage.InputRecord;

/** A record read from a topic other than the one it was produced to, such as a dead letter. */
public interface MovedRecord extends InputRecord {

  /**
   * The topic whose subjects are used to look up the record's schemas. This is {@link
   * #firstTopic()}, or any input topic if the first topic is unknown. Any input will do, because
   * the subject only selects the registry context.
   */
  String schemaTopic();
}
