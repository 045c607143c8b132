package io.hamstring.stage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImmutableTreeTest {

  private static final int KEYS = 6_000;
  private static final int ROUNDS = 60;

  private record Item(int key, int version) {

    long weight() {
      return key + version + 2L;
    }

    /** Keys with long common parts at several places, in the order of the numbers. */
    byte[] bytes() {
      var digits = Integer.toString(10_000 + key);
      var padding = "-".repeat(key / 1_000 * 15);
      return ("customer" + digits.substring(0, 2) + padding + digits.substring(2))
          .getBytes(StandardCharsets.US_ASCII);
    }
  }

  /**
   * The tree grows to three levels, loses all elements and grows again. Without keys per rank,
   * bytes give the order.
   */
  @ParameterizedTest
  @CsvSource({"1, 1, 0", "2, 50, 33", "3, 1000000, 1025", "4, 7, 6000", "5, 0, 0", "6, 0, 3000"})
  void behavesLikeASortedMapAndKeepsItsEarlierVersions(long seed, int keysPerRank, int firstSize) {
    var random = new Random(seed);
    var order =
        keysPerRank == 0
            ? TreeOrder.byBytes(Item::bytes)
            : TreeOrder.byRank(
                Comparator.comparingInt(Item::key), item -> item.key() / keysPerRank);
    var expected = new TreeMap<Integer, Item>();
    IntStream.range(0, firstSize).forEach(key -> expected.put(key, new Item(key, -1)));
    var tree = ImmutableTree.of(order, new ArrayList<>(expected.descendingMap().values()));

    for (int round = 0; round < ROUNDS; round++) {
      var earlier = tree;
      var expectedEarlier = new TreeMap<>(expected);
      boolean shrinks = round / (ROUNDS / 3) == 1;
      for (int i = random.nextInt(round % 2 == 0 ? 2_500 : 5); i > 0; i--) {
        int key = random.nextInt(KEYS);
        assertThat(tree.find(new Item(key, 0))).isSameAs(expected.get(key));
        if (random.nextInt(10) >= (shrinks ? 10 : 2)) {
          expected.put(key, new Item(key, round));
          tree = tree.with(expected.get(key));
        } else if (!expected.isEmpty()) {
          var next = expected.ceilingKey(key);
          tree = tree.without(expected.remove(next == null ? expected.firstKey() : next));
        }
      }

      int from = random.nextInt(KEYS);
      assertThat(visit(tree, from)).isEqualTo(List.copyOf(expected.tailMap(from).values()));
      assertThat(tree.weightBefore(new Item(from, 0), Item::weight))
          .isEqualTo(expected.headMap(from).values().stream().mapToLong(Item::weight).sum());
      var firstFew = new ArrayList<Item>();
      tree.visitFrom(new Item(from, 0), item -> firstFew.add(item) && firstFew.size() < 50);
      assertThat(firstFew).isEqualTo(expected.tailMap(from).values().stream().limit(50).toList());
      assertThat(visit(earlier, 0)).isEqualTo(List.copyOf(expectedEarlier.values()));
      assertThat(tree.isEmpty() ? null : tree.first())
          .isSameAs(expected.values().stream().findFirst().orElse(null));
      assertChanges(earlier, expectedEarlier, tree, expected);
      assertChanges(tree, expected, earlier, expectedEarlier);
    }
  }

  @Test
  void weighingAgainReadsOnlyTheChangedLeaves() {
    var items =
        new ArrayList<>(IntStream.range(0, KEYS).mapToObj(key -> new Item(key, 0)).toList());
    var tree = ImmutableTree.of(TreeOrder.byBytes(Item::bytes), items);
    var weighed = new ArrayList<Item>();
    ToLongFunction<Item> one = item -> weighed.add(item) ? 1 : 0;
    tree.weightBefore(new Item(KEYS, 0), one);
    weighed.clear();

    assertThat(tree.without(items.get(100)).weightBefore(new Item(KEYS, 0), one))
        .isEqualTo(KEYS - 1);
    assertThat(weighed).hasSizeLessThanOrEqualTo(64);
  }

  private static List<Item> visit(ImmutableTree<Item> tree, int from) {
    var visited = new ArrayList<Item>();
    tree.visitFrom(new Item(from, 0), visited::add);
    return visited;
  }

  private static void assertChanges(
      ImmutableTree<Item> from,
      TreeMap<Integer, Item> before,
      ImmutableTree<Item> to,
      TreeMap<Integer, Item> after) {
    var written = new ArrayList<Item>();
    var removed = new ArrayList<Item>();
    to.changesSince(from, written::add, removed::add);
    assertThat(written)
        .isEqualTo(
            after.values().stream().filter(item -> !item.equals(before.get(item.key()))).toList());
    assertThat(removed)
        .isEqualTo(
            before.values().stream().filter(item -> !after.containsKey(item.key())).toList());
  }
}
