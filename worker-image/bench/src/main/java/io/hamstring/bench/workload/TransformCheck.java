package io.hamstring.bench.workload;

import io.hamstring.bench.workload.Input.Position;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/** Checks that each record is transformed exactly once, and that each key keeps its order. */
public final class TransformCheck implements OutputCheck {

  private final Input input;
  private final List<BitSet> seen = Stream.generate(BitSet::new).limit(Input.PARTITIONS).toList();
  private final int[] lastOffsetOfKey;

  public TransformCheck(Input input) {
    this.input = input;
    lastOffsetOfKey = new int[input.keys()];
  }

  @Override
  public void accept(byte[] key, byte[] value) {
    if (value == null || value.length != input.valueSize()) {
      throw new IllegalStateException("an output has the wrong size");
    }
    var original = Work.transform(value);
    var position = Position.in(original);
    if (position.offset() < 0
        || position.partition() < 0
        || position.partition() >= Input.PARTITIONS
        || !Arrays.equals(original, input.value(position))
        || !Arrays.equals(key, input.key(position))) {
      throw new IllegalStateException("an output has the wrong key or value");
    }
    var offsets = seen.get(position.partition());
    if (offsets.get(position.offset())) {
      throw new IllegalStateException("the output of " + position + " is duplicated");
    }
    offsets.set(position.offset());
    if (key != null) {
      int number = input.keyNumber(position);
      if (position.offset() < lastOffsetOfKey[number]) {
        throw new IllegalStateException("the outputs of key " + number + " are out of order");
      }
      lastOffsetOfKey[number] = position.offset();
    }
  }

  @Override
  public void requireComplete(int[] offsets, boolean allowsLaterOutputs) {
    for (int partition = 0; partition < Input.PARTITIONS; partition++) {
      int missing = seen.get(partition).nextClearBit(0);
      if (missing < offsets[partition]) {
        throw new IllegalStateException(
            "the output of " + new Position(partition, missing) + " is missing");
      }
      int later = seen.get(partition).nextSetBit(offsets[partition]);
      if (later >= 0 && !allowsLaterOutputs) {
        throw new IllegalStateException(
            new Position(partition, later) + " has an output, but is not committed");
      }
    }
  }
}
