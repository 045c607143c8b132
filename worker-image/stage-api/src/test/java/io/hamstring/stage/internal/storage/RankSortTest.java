package io.hamstring.stage.internal.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RankSortTest {

  @ParameterizedTest
  @ValueSource(ints = {0, 5, 30, 100})
  void sortsKeysWithSharedPrefixesLikeTheComparator(int prefixLength) {
    var random = new Random(prefixLength);
    var keys = new ArrayList<byte[]>(List.of(new byte[0], new byte[] {-1}));
    for (int i = 0; i < 5_000; i++) {
      var key = new byte[prefixLength + random.nextInt(20)];
      for (int at = prefixLength; at < key.length; at++) {
        key[at] = (byte) (random.nextInt(3) - 1);
      }
      keys.add(key);
    }

    var entries = new ArrayList<StateEntry>();
    keys.forEach(key -> entries.add(StateEntry.row(key, key)));
    var expected =
        entries.stream()
            .sorted(Comparator.comparing(StateEntry::key, Arrays::compareUnsigned))
            .toList();

    RankSort.sort(entries);

    assertThat(entries).as("equal keys keep their order").isEqualTo(expected);
  }
}
