package io.hamstring.bench.workload;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Checks that each output is the next order of its customer, unchanged and with the right count.
 */
public final class OrderCheck implements OutputCheck {

  private final Input input;
  private final CountCheck counts;
  private final int[] lowestNextIds;

  public OrderCheck(Input input) {
    this.input = input;
    counts = new CountCheck(input);
    lowestNextIds = new int[input.keys()];
  }

  @Override
  public void accept(byte[] key, byte[] value) {
    var text = new String(value, US_ASCII);
    int id = Orders.idOf(value);
    var expected =
        new String(Orders.order(id), 0, Orders.SIZE - 1, US_ASCII) + ",\"" + Orders.COUNT + "\":";
    if (!text.startsWith(expected) || !Arrays.equals(key, input.key(Input.Position.of(id)))) {
      throw new IllegalStateException("order " + id + " has a wrong key or value");
    }
    int customer = Input.keyNumber(key);
    if (id < lowestNextIds[customer]) {
      throw new IllegalStateException("order " + id + " is duplicated or out of order");
    }
    lowestNextIds[customer] = id + 1;
    long count = Long.parseLong(text.substring(expected.length(), text.length() - 1));
    counts.accept(key, ByteBuffer.allocate(Long.BYTES).putLong(count).array());
  }

  @Override
  public void requireComplete(int[] offsets, boolean allowsLaterOutputs) {
    counts.requireComplete(offsets, allowsLaterOutputs);
  }
}
