package io.hamstring.formats;

import io.hamstring.formats.runtime.SchemaCache.Parsed;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OriginalRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import java.util.List;
import java.util.Optional;

/**
 * A record as the stage sees it. The key and value may be decoded, but {@link #key()} always
 * returns the original bytes.
 *
 * @param keySchema null if the key was not decoded
 * @param valueSchema null if the value was not decoded
 */
record DecodedRecord(
    InputRecord encoded,
    byte[] decodedKey,
    byte[] value,
    String typeName,
    Parsed keySchema,
    Parsed valueSchema)
    implements InputRecord {

  /** The combined size of the decoded key and value, in bytes. */
  int jsonBytes() {
    return (keySchema == null ? 0 : length(decodedKey)) + (valueSchema == null ? 0 : length(value));
  }

  static int length(byte[] bytes) {
    return bytes == null ? 0 : bytes.length;
  }

  /** The original, undecoded record, which is what a dead letter must contain. */
  static InputRecord encoded(InputRecord record) {
    return record instanceof DecodedRecord decoded ? decoded.encoded : record;
  }

  @Override
  public Partition partition() {
    return encoded.partition();
  }

  @Override
  public Optional<String> firstTopic() {
    return encoded.firstTopic();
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

  @Override
  public InputRecord stored() {
    return encoded.stored();
  }
}
