package io.hamstring.formats;

import io.hamstring.stage.InputRecord;

/** A record read from a topic other than the one it was produced to, such as a dead letter. */
public interface MovedRecord extends InputRecord {

  /**
   * The topic name from which the subjects for the record's schema lookups are derived. This is
   * {@link #firstTopic()} if it is known, and otherwise any input topic of the stage. Any input
   * topic works, because schemas are looked up by ID and the subject only selects the registry
   * context.
   */
  String schemaTopic();
}
