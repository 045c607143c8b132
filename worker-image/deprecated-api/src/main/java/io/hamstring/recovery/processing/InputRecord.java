package io.hamstring.recovery.processing;

import java.util.List;

/**
 * A record that was read from an input topic.
 *
 * @deprecated Use {@code io.hamstring.stage.InputRecord}.
 */
@Deprecated
public interface InputRecord {

  Partition partition();

  long offset();

  default int leaderEpoch() {
    return -1;
  }

  long timestamp();

  byte[] key();

  byte[] value();

  List<RecordHeader> headers();

  byte[] header(String name);

  int size();

  default String id() {
    return partition() + "-" + offset();
  }
}
