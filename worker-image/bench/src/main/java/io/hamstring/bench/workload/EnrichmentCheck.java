package io.hamstring.bench.workload;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.hamstring.bench.workload.Input.Position;
import java.util.Arrays;
import java.util.BitSet;

/** Checks that each committed order is written exactly once, with its item count added. */
public final class EnrichmentCheck implements OutputCheck {

  private static final String ADDED_FIELD = ",\"itemCount\":" + Orders.ITEMS + "}";

  private final Input input;
  private final BitSet seen = new BitSet();

  public EnrichmentCheck(Input input) {
    this.input = input;
  }

  @Override
  public void accept(byte[] key, byte[] value) {
    var text = new String(value, US_ASCII);
    int id = Integer.parseInt(text.substring(Orders.START.length(), text.indexOf(',')));
    var expected = new String(Orders.order(id), 0, Orders.SIZE - 1, US_ASCII) + ADDED_FIELD;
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
