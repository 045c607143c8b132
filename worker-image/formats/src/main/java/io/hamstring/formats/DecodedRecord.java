package io.hamstring.formats;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OriginalRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import java.util.List;
import java.util.Optional;

/** A record as the stage sees it. Only {@link #key()} is always what Kafka has. */
record DecodedRecord(InputRecord encoded, byte[] decodedKey, byte[] value) implements InputRecord {

  /** The record that the worker has passed, which a dead letter must contain. */
  static InputRecord encoded(InputRecord record) {
    return record instanceof DecodedRecord decoded ? decoded.encoded : record;
  }

  @Override
  public Partition partition() {
    return encoded.partition();
  }

  @Override
  public long offset() {
    return encoded.offset();
  }

  @Override
  public int leaderEpoch() {
    return encoded.leaderEpoch();
  }

  @Override
  public long timestamp() {
    return encoded.timestamp();
  }

  @Override
  public byte[] key() {
    return encoded.key();
  }

  @Override
  public List<RecordHeader> headers() {
    return encoded.headers();
  }

  @Override
  public String topicId() {
    return encoded.topicId();
  }

  @Override
  public Optional<OriginalRecord> original() {
    return encoded.original();
  }
}
