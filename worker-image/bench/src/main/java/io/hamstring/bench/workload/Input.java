package io.hamstring.bench.workload;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The input records of a workload. Each record is derived from its partition and offset, so that
 * outputs can be checked without a copy of the input.
 *
 * @param valueSize in bytes
 * @param keys number of different keys, which appear in random order; 0 for records without a key
 * @param hasOrders whether the values are {@link Orders}, and some keys are far more frequent than
 *     others
 */
public record Input(int valueSize, int keys, boolean hasOrders) {

  public static final int PARTITIONS = 6;

  /** The minimum value size, because a value begins with its partition and offset. */
  public static final int MIN_VALUE_SIZE = 2 * Integer.BYTES;

  /**
   * The prefix of all keys. Real keys often share a prefix, which makes them harder to tell apart.
   */
  private static final String KEY_PREFIX = "customer-";

  public Input(int valueSize, int keys) {
    this(valueSize, keys, false);
  }

  public static Input ofOrders(int customers) {
    return new Input(Orders.SIZE, customers, true);
  }

  /** Where a record is in the input topic. */
  public record Position(int partition, int offset) {

    /** The position of the record that is written after {@code number} others. */
    public static Position of(int number) {
      return new Position(number % PARTITIONS, number / PARTITIONS);
    }

    /** The position that an input value contains. */
    public static Position in(byte[] value) {
      var content = ByteBuffer.wrap(value);
      return new Position(content.getInt(), content.getInt());
    }

    /** Whether this record is unparsable in the workload with malformed records. */
    boolean isMalformed() {
      return offset % 100 == 99;
    }

    public int number() {
      return offset * PARTITIONS + partition;
    }
  }

  public ProducerRecord<byte[], byte[]> record(String topic, int number) {
    var position = Position.of(number);
    return new ProducerRecord<>(topic, position.partition(), key(position), value(position));
  }

  byte[] key(Position position) {
    return keys == 0 ? null : (KEY_PREFIX + keyNumber(position)).getBytes(US_ASCII);
  }

  /** The key number of the record at a position. Each key belongs to one partition. */
  int keyNumber(Position position) {
    int keysOfPartition = (keys - position.partition() + PARTITIONS - 1) / PARTITIONS;
    var random = new SplittableRandom(position.number());
    // The keys of orders follow Zipf's law: a key's frequency is inversely proportional to its
    // rank.
    int index =
        hasOrders
            ? (int) Math.pow(keysOfPartition + 1, random.nextDouble()) - 1
            : random.nextInt(keysOfPartition);
    return index * PARTITIONS + position.partition();
  }

  static int keyNumber(byte[] key) {
    return Integer.parseInt(new String(key, US_ASCII).substring(KEY_PREFIX.length()));
  }

  byte[] value(Position position) {
    if (hasOrders) {
      return Orders.order(position.number());
    }
    var value = new byte[valueSize];
    Arrays.fill(value, (byte) position.number());
    return ByteBuffer.wrap(value).putInt(position.partition()).putInt(position.offset()).array();
  }
}
