package io.hamstring.stage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateKeyOrderTest {

  private static final byte[] EDGE_BYTES = {0, Byte.MIN_VALUE, -1};

  @ParameterizedTest
  @CsvSource({"1, 0", "2, 0", "3, 0", "4, 9", "5, 70"})
  void keysOfAnyLengthWithCommonPrefixesKeepTheOrderOfTheirBytes(long seed, int commonBytes) {
    var random = new Random(seed);
    var expected = new TreeSet<byte[]>(Arrays::compareUnsigned);
    var store = StateSnapshot.EMPTY.open();
    for (int i = 0; i < 3_000; i++) {
      int common = random.nextInt(20) == 0 ? random.nextInt(commonBytes + 1) : commonBytes;
      var key = new byte[common + random.nextInt(11)];
      for (int at = common; at < key.length; at++) {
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
