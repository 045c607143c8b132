package io.hamstring.stage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateKeyOrderTest {

  private static final byte[] EDGE_BYTES = {0, Byte.MIN_VALUE, -1};

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void keysOfAnyLengthWithCommonPrefixesKeepTheOrderOfTheirBytes(long seed) {
    var random = new Random(seed);
    var expected = new TreeSet<byte[]>(Arrays::compareUnsigned);
    var store = StateSnapshot.EMPTY.open();
    for (int i = 0; i < 3_000; i++) {
      var key = new byte[random.nextInt(11)];
      for (int at = 0; at < key.length; at++) {
        key[at] = EDGE_BYTES[random.nextInt(EDGE_BYTES.length)];
      }
      assertThat(store.get(key)).isEqualTo(expected.contains(key) ? key : null);
      if (random.nextInt(3) == 0) {
        store.delete(key);
        expected.remove(key);
      } else {
        store.put(key, key);
        expected.add(key);
      }
    }

    var visited = new ArrayList<byte[]>();
    store.forEach(new byte[0], (key, value) -> visited.add(key));
    assertThat(visited.toArray()).isEqualTo(expected.toArray());
  }
}
