package io.hamstring.recovery.partition;

import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.StateSnapshot;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What a transaction writes to the changelog of a partition.
 *
 * @param inputTag see {@link #INPUT_TAG}; null if the input topic has no known ID
 * @param from the content of the changelog before the transaction
 * @param to its content afterwards
 */
public record ChangelogUpdate(
    Partition input, byte[] inputTag, String topic, StateSnapshot from, StateSnapshot to) {

  /**
   * The header that contains {@link StateSnapshot.Change#writtenAt} in eight bytes. Earlier
   * releases ignore it, and the checksum does not cover it.
   */
  public static final String WRITTEN_AT = "at";

  /**
   * The header that contains a four-byte hash of the input topic's ID. It shows whether the input
   * topic was recreated. Missing offsets cannot show that, because brokers delete them both with
   * the topic and with the consumer group. Earlier releases ignore the header.
   */
  public static final String INPUT_TAG = "in";

  /** The value of {@link #INPUT_TAG}, or null if the ID is empty. */
  static byte[] tagOf(String topicId) {
    return topicId.isEmpty()
        ? null
        : ByteBuffer.allocate(Integer.BYTES).putInt(topicId.hashCode()).array();
  }

  /** Reads a record of a changelog; {@code headers} gives the value of a header, or null. */
  public static ChangelogReader.Entry entry(
      long offset, byte[] key, byte[] value, Function<String, byte[]> headers) {
    var time = headers.apply(WRITTEN_AT);
    long writtenAt =
        time != null && time.length == Long.BYTES ? ByteBuffer.wrap(time).getLong() : -1;
    return new ChangelogReader.Entry(
        offset, new StateSnapshot.Change(key, value, writtenAt), headers.apply(INPUT_TAG));
  }

  private static List<RecordHeader> headersOf(
      StateSnapshot.Change change, List<RecordHeader> ofAll) {
    if (change.writtenAt() < 0) {
      return ofAll;
    }
    var time = ByteBuffer.allocate(Long.BYTES).putLong(change.writtenAt());
    var header = new RecordHeader(WRITTEN_AT, time.array());
    return ofAll.isEmpty() ? List.of(header) : List.of(header, ofAll.getFirst());
  }

  /** Turns each change into a record of this changelog. */
  Consumer<StateSnapshot.Change> asRecordsTo(Consumer<OutputRecord> receiver) {
    var source = new WholePartition(input);
    var ofAll =
        inputTag == null ? List.<RecordHeader>of() : List.of(new RecordHeader(INPUT_TAG, inputTag));
    return change ->
        receiver.accept(
            new OutputRecord(
                    topic, change.key(), change.value(), headersOf(change, ofAll), source, 0)
                .withPartition(input.number()));
  }

  /** A placeholder for the source of a changelog record, which has no single input record. */
  public record WholePartition(Partition partition) implements InputRecord {

    @Override
    public long offset() {
      return -1;
    }

    @Override
    public long timestamp() {
      return OutputRecord.TIME_OF_WRITING;
    }

    @Override
    public byte[] key() {
      return null;
    }

    @Override
    public byte[] value() {
      return null;
    }
  }
}
