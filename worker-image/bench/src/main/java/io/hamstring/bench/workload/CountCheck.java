package io.hamstring.bench.workload;

import io.hamstring.bench.workload.Input.Position;
import java.nio.ByteBuffer;

/** Checks that the outputs of each key count from 1 to the number of its input records. */
public final class CountCheck implements OutputCheck {

  private final Input input;
  private final int[] counts;

  public CountCheck(Input input) {
    this.input = input;
    counts = new int[input.keys()];
  }

  @Override
  public void accept(byte[] key, byte[] value) {
    int number = Input.keyNumber(key);
    long count = ByteBuffer.wrap(value).getLong();
    if (count != ++counts[number]) {
      throw new IllegalStateException(
          "key %d has the count %d instead of %d".formatted(number, count, counts[number]));
    }
  }

  @Override
  public void requireComplete(int[] offsets, boolean allowsLaterOutputs) {
    var expected = new int[input.keys()];
    for (int partition = 0; partition < Input.PARTITIONS; partition++) {
      for (int offset = 0; offset < offsets[partition]; offset++) {
        expected[input.keyNumber(new Position(partition, offset))]++;
      }
    }
    for (int key = 0; key < counts.length; key++) {
      if (counts[key] < expected[key] || counts[key] > expected[key] && !allowsLaterOutputs) {
        throw new IllegalStateException(
            "key %d has %d outputs for %d committed records"
                .formatted(key, counts[key], expected[key]));
      }
    }
  }
}
