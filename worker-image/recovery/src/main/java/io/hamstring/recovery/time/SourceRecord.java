package io.hamstring.recovery.time;

import io.hamstring.contract.records.TimeHeader;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import java.util.List;

/**
 * A record of a source topic without its time header. A {@code sort} stage must not take its clock
 * from such a header, because the topic can have other writers.
 */
record SourceRecord(InputRecord stored) implements InputRecord {

  static InputRecord of(InputRecord fetched) {
    return fetched.header(TimeHeader.NAME) == null ? fetched : new SourceRecord(fetched);
  }

  @Override
  public List<RecordHeader> headers() {
    return stored.headers().stream()
        .filter(header -> !header.name().equals(TimeHeader.NAME))
        .toList();
  }

  @Override
  public Partition partition() {
    return stored.partition();
  }

  @Override
  public long offset() {
    return stored.offset();
  }

  @Override
  public int leaderEpoch() {
    return stored.leaderEpoch();
  }

  @Override
  public long timestamp() {
    return stored.timestamp();
  }

  @Override
  public byte[] key() {
    return stored.key();
  }

  @Override
  public byte[] value() {
    return stored.value();
  }

  @Override
  public String topicId() {
    return stored.topicId();
  }
}
