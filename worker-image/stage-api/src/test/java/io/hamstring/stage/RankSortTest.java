package io.hamstring.stage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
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

    assertSorts(keys, TreeOrder.byBytes(key -> key));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 50, Long.MAX_VALUE})
  void sortsRanksWithOutliersLikeTheComparator(long bound) {
    var ranks = new ArrayList<>(List.of(Long.MAX_VALUE, Long.MIN_VALUE));
    new Random(bound).longs(5_000, -bound, bound).forEach(ranks::add);

    assertSorts(ranks, TreeOrder.<Long>byRank(Long::compare, rank -> rank));
  }

  private static <E> void assertSorts(List<E> elements, TreeOrder<E> order) {
    var expected = elements.stream().sorted(order.comparator()).toList();
    RankSort.sort(elements, order);
    assertThat(elements).isEqualTo(expected);
  }
}
