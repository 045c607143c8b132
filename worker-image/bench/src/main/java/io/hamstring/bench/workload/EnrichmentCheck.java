package io.hamstring.bench.workload;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.hamstring.bench.workload.Input.Position;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntFunction;

/** Checks that each committed order is written exactly once, with one field added. */
public final class EnrichmentCheck implements OutputCheck {

  private final Input input;
  private final IntFunction<String> addedField;
  private final BitSet seen = new BitSet();

  /** Creates a check that expects the added field to be the order's {@code itemCount}. */
  public EnrichmentCheck(Input input) {
    this(input, _ -> "\"itemCount\":" + Orders.ITEMS);
  }

  /** Expects the JSON field that {@code addedField} returns for the order's ID. */
  EnrichmentCheck(Input input, IntFunction<String> addedField) {
    this.input = input;
    this.addedField = addedField;
  }

  @Override
  public void accept(byte[] key, byte[] value) {
    var text = new String(value, US_ASCII);
    int id = Orders.idOf(value);
    var expected =
        new String(Orders.order(id), 0, Orders.SIZE - 1, US_ASCII)
            + ","
            + addedField.apply(id)
            + "}";
    if (!text.equals(expected) || !Arrays.equals(key, input.key(Position.of(id)))) {
      throw new IllegalStateException("order " + id + " has a wrong key or value");
    }
    if (seen.get(id)) {
      throw new IllegalStateException("order " + id + " is duplicated");
    }
    seen.set(id);
  }

  @Override
  public void requireComplete(int[] offsets, boolean allowsLaterOutputs) {
    for (int partition = 0; partition < offsets.length; partition++) {
      for (int offset = 0; offset < offsets[partition]; offset++) {
        int id = new Position(partition, offset).number();
        if (!seen.get(id)) {
          throw new IllegalStateException("order " + id + " is missing");
        }
      }
    }
    if (!allowsLaterOutputs && seen.cardinality() > Arrays.stream(offsets).sum()) {
      throw new IllegalStateException("an order has an output, but is not committed");
    }
  }
}
