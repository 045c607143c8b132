package io.hamstring.stage.internal.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImmutableTreeTest {

  private static final int KEYS = 5_000;
  private static final int ROUNDS = 18;

  /** An entry in the model. Its strings have one character per byte, so they sort like bytes. */
  private record Item(String key, String value, long expiresAt) {

    static Item of(StateEntry entry) {
      return entry == null
          ? null
          : new Item(
              new String(entry.key(), ISO_8859_1),
              new String(entry.content(), ISO_8859_1),
              entry.expiresAt());
    }

    StateEntry entry() {
      return StateEntry.expiring(bytes(key), bytes(value), expiresAt, null);
    }
  }

  private record Difference(Item before, Item after) {}

  enum Shape {
    TINY(key -> key == 0 ? "" : "" + (char) (key % 256) + (char) (key / 256), 2, 0),
    COMMON_PREFIXES(key -> "customer" + key % 7 + "-".repeat(key % 7 * 25) + key, 40, 0),
    PREFIXES_OF_EACH_OTHER(key -> key % 50 + "\0".repeat(key / 50), 100, 0),
    NEAR_THE_LEAF_SIZE(key -> Integer.toHexString(key * 0x9e3779b9), 1_100, 0),
    FEW_LARGE_VALUES(key -> "k" + key, 60, 70_000);

    private final IntFunction<String> key;
    private final int valueBytes;
    private final int rareValueBytes;

    Shape(IntFunction<String> key, int valueBytes, int rareValueBytes) {
      this.key = key;
      this.valueBytes = valueBytes;
      this.rareValueBytes = rareValueBytes;
    }

    String key(Random random) {
      return key.apply(random.nextInt(KEYS));
    }

    Item item(Random random) {
      int size = random.nextInt(200) == 0 ? rareValueBytes : random.nextInt(valueBytes);
      return new Item(
          key(random),
          String.valueOf((char) random.nextInt(3)).repeat(size),
          random.nextInt(3) == 0 ? StateEntry.NEVER : random.nextInt(1_000) - 10);
    }
  }

  /** The tree grows to several levels, loses almost all entries and grows again. */
  @ParameterizedTest
  @EnumSource
  void behavesLikeASortedMapAndKeepsItsEarlierVersions(Shape shape) {
    var random = new Random(shape.ordinal());
    var model = new TreeMap<String, Item>();
    var tree = ImmutableTree.EMPTY;
    for (int round = 0; round < ROUNDS; round++) {
      var earlier = tree;
      var earlierModel = new TreeMap<>(model);
      int percentRemoved = round / (ROUNDS / 3) == 1 ? 100 : 20;
      var changes = changes(shape, random, model, round % 3 == 2 ? 3 : 2_000, percentRemoved);
      tree = round % 2 == 0 ? oneByOne(tree, changes) : merged(tree, changes);

      assertHolds(tree, model, shape, random);
      assertThat(visit(earlier, "")).isEqualTo(List.copyOf(earlierModel.values()));
      assertDifferences(earlier, earlierModel, tree, model);
      assertDifferences(tree, model, earlier, earlierModel);

      var key = shape.key(random);
      var joinedModel = new TreeMap<>(model.headMap(key));
      joinedModel.putAll(earlierModel.tailMap(key));
      var joined = tree.joinedAt(bytes(key), earlier);
      assertHolds(joined, joinedModel, shape, random);
      assertDifferences(joined, joinedModel, tree, model);
    }
  }

  private static List<StateEntry> changes(
      Shape shape, Random random, NavigableMap<String, Item> model, int count, int percentRemoved) {
    var changes = new ArrayList<StateEntry>();
    for (int i = 0; i < count; i++) {
      var item = shape.item(random);
      if (random.nextInt(100) < percentRemoved) {
        var key = Objects.requireNonNullElse(model.ceilingKey(item.key), item.key);
        model.remove(key);
        changes.add(StateEntry.tombstone(bytes(key)));
      } else {
        model.put(item.key, item);
        changes.add(item.entry());
      }
    }
    return changes;
  }

  private static ImmutableTree oneByOne(ImmutableTree start, List<StateEntry> changes) {
    var tree = start;
    for (var change : changes) {
      tree = tree.with(change);
    }
    return tree;
  }

  private static ImmutableTree merged(ImmutableTree start, List<StateEntry> changes) {
    var chunk = new ChangeChunk();
    changes.forEach(chunk::add);
    var versions = new ArrayList<>(List.of(start));
    chunk.drain(
        slice -> {
          var tree = versions.get(versions.size() - 1);
          var replaced = new ArrayList<Item>();
          versions.add(tree.merged(slice, old -> replaced.add(Item.of(old))));
          assertThat(replaced)
              .isEqualTo(
                  slice.stream()
                      .map(change -> Item.of(tree.find(change.key())))
                      .filter(Objects::nonNull)
                      .toList());
        });
    return versions.get(versions.size() - 1);
  }

  private static void assertHolds(
      ImmutableTree tree, NavigableMap<String, Item> model, Shape shape, Random random) {
    assertThat(visit(tree, "")).isEqualTo(List.copyOf(model.values()));
    assertHeapNearCharge(tree);
    var from = shape.key(random);
    assertThat(visit(tree, from)).isEqualTo(List.copyOf(model.tailMap(from).values()));
    for (int i = 0; i < 300; i++) {
      var key = shape.key(random);
      assertThat(Item.of(tree.find(bytes(key)))).isEqualTo(model.get(key));
    }

    long until = random.nextInt(300);
    var expired = model.values().stream().filter(item -> item.expiresAt <= until).toList();
    var inKeyOrder = new ArrayList<Item>();
    new ExpiredEntries(tree, until).visit(entry -> inKeyOrder.add(Item.of(entry)));
    assertThat(inKeyOrder).isEqualTo(expired);
    var oldestFirst = new ArrayList<Item>();
    new ExpiredEntries(tree, until).visitOldestFirst(entry -> oldestFirst.add(Item.of(entry)));
    assertThat(oldestFirst.stream().map(Item::expiresAt).toList())
        .isEqualTo(expired.stream().map(Item::expiresAt).sorted().toList());
    assertThat(Set.copyOf(oldestFirst)).isEqualTo(Set.copyOf(expired));
    assertThat(tree.root().earliestExpiry())
        .isEqualTo(
            model.values().stream().mapToLong(Item::expiresAt).min().orElse(StateEntry.NEVER));
  }

  private static void assertDifferences(
      ImmutableTree from,
      NavigableMap<String, Item> before,
      ImmutableTree to,
      NavigableMap<String, Item> after) {
    var keys = new TreeSet<>(before.keySet());
    keys.addAll(after.keySet());
    var found = new ArrayList<Difference>();
    to.visitChangesSince(from, (old, now) -> found.add(new Difference(Item.of(old), Item.of(now))));

    assertThat(found)
        .isEqualTo(
            keys.stream()
                .map(key -> new Difference(before.get(key), after.get(key)))
                .filter(difference -> !Objects.equals(difference.before, difference.after))
                .toList());
  }

  /** Sequential keys leave half-empty leaves, and removals the smallest ones. */
  @ParameterizedTest
  @EnumSource(names = {"TINY", "COMMON_PREFIXES", "FEW_LARGE_VALUES"})
  void chargeCoversTheHeapAfterInsertionsAndRemovals(Shape shape) {
    var random = new Random(1);
    var items = new TreeMap<String, Item>();
    changes(shape, random, items, 4 * KEYS, 0);
    var ascending =
        oneByOne(ImmutableTree.EMPTY, items.values().stream().map(Item::entry).toList());
    var removals = changes(shape, random, items, KEYS * 3 / 4, 100);

    for (var tree :
        List.of(ascending, oneByOne(ascending, removals), merged(ascending, removals))) {
      assertThat(heapOf(tree.root())).isLessThanOrEqualTo(chargeOf(tree));
    }
  }

  /** Large values keep small entries in separate leaves, until they are deleted or shrink. */
  @ParameterizedTest
  @CsvSource({
    "false, 1100, -1", "true, 1100, -1", "false, 1100, 0", "true, 1100, 0",
    "false, 1010, 0", "true, 1010, 0", "false, 1010, 325", "true, 1010, 325"
  })
  void smallEntriesAreJoinedWhenTheValuesBetweenThemShrink(boolean inBulk, int before, int after) {
    var writes = new ArrayList<StateEntry>();
    var shrinking = new ArrayList<StateEntry>();
    for (int order = 0; order < KEYS; order++) {
      writes.add(sized(order + "/payload", before));
      writes.add(sized(order + "/status", 4));
      shrinking.add(sized(order + "/payload", after));
    }
    Collections.shuffle(shrinking, new Random(1));
    var tree = oneByOne(ImmutableTree.EMPTY, writes);

    for (int from = 0; from < KEYS; from += 100) {
      var changes = shrinking.subList(from, from + 100);
      tree = inBulk ? merged(tree, changes) : oneByOne(tree, changes);
      assertHeapNearCharge(tree);
    }
  }

  /** Each round writes or deletes most keys of a range, with sizes around the leaves' limits. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void heapStaysNearTheChargeAfterAnySequenceOfWrites(long seed) {
    var random = new Random(seed);
    int[] sizes = {-1, -1, -1, -1, 0, 0, 20, 325, 660, 700, 1_010, 1_100};
    var tree = ImmutableTree.EMPTY;
    for (int round = 0; round < 60; round++) {
      int size = sizes[random.nextInt(sizes.length)];
      int spared = 2 << random.nextInt(8);
      int from = random.nextInt(KEYS / 2);
      var changes = new ArrayList<StateEntry>();
      for (int key = from, to = from + random.nextInt(KEYS); key < to; key++) {
        if (key % spared != 0 || round % 10 == 0) {
          changes.add(
              sized(
                  "" + (char) (key / 256) + (char) (key % 256),
                  key % 2 == 0 && round % 10 == 0 ? 0 : size));
        }
      }
      Collections.shuffle(changes, random);
      var changed = random.nextBoolean() ? merged(tree, changes) : oneByOne(tree, changes);
      assertHeapNearCharge(changed);
      tree = changed.joinedAt(new byte[] {(byte) random.nextInt(60)}, tree);
      assertHeapNearCharge(tree);
    }
  }

  /** An entry with a value of this size, or a tombstone for -1. */
  private static StateEntry sized(String key, int size) {
    return StateEntry.row(bytes(key), size < 0 ? null : new byte[size]);
  }

  private static void assertHeapNearCharge(ImmutableTree tree) {
    assertThat(heapOf(tree.root()))
        .isLessThanOrEqualTo(heapOf(ImmutableTree.EMPTY.root()) + chargeOf(tree) * 5 / 4);
  }

  private static long chargeOf(ImmutableTree tree) {
    var charges = new ArrayList<Long>();
    tree.visitFrom(Keys.LOWEST, entry -> charges.add(entry.memory()));
    return charges.stream().mapToLong(Long::longValue).sum();
  }

  /** The heap with compressed references, which a JVM uses below 32 GiB. */
  private static long heapOf(Object child) {
    if (child instanceof TreeNode node) {
      return 48 + 4 * 24 + node.children().stream().mapToLong(one -> 20 + heapOf(one)).sum();
    }
    return (16 + ((byte[]) child).length + 7) / 8 * 8L;
  }

  @Test
  void joinedTreeSharesItsLeavesWithBothTrees() {
    var random = new Random(1);
    var shape = Shape.COMMON_PREFIXES;
    var lower = merged(ImmutableTree.EMPTY, changes(shape, random, new TreeMap<>(), KEYS, 0));
    var upper = merged(ImmutableTree.EMPTY, changes(shape, random, new TreeMap<>(), KEYS, 0));

    var leaves = leavesOf(lower.joinedAt(bytes("customer4"), upper));

    assertThat(leaves).hasSizeGreaterThan(100);
    leaves.removeAll(leavesOf(lower));
    leaves.removeAll(leavesOf(upper));
    assertThat(leaves).hasSizeLessThanOrEqualTo(3);
  }

  private static Collection<byte[]> leavesOf(ImmutableTree tree) {
    Set<byte[]> leaves = Collections.newSetFromMap(new IdentityHashMap<>());
    tree.visitFrom(Keys.LOWEST, entry -> leaves.add(entry.leaf()) || leaves.contains(entry.leaf()));
    return leaves;
  }

  private static List<Item> visit(ImmutableTree tree, String from) {
    var visited = new ArrayList<Item>();
    tree.visitFrom(bytes(from), entry -> visited.add(Item.of(entry)));
    return visited;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(ISO_8859_1);
  }
}
