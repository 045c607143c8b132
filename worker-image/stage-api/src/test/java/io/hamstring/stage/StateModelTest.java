package io.hamstring.stage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.stage.StateSnapshot.Change;
import io.hamstring.stage.internal.StateLoader;
import io.hamstring.stage.internal.storage.Keys;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares a store with a sorted map through rollbacks, expiry, changelog copies and restores. */
class StateModelTest {

  private static final int KEYS = 1_500;
  private static final Duration TTL = Duration.ofMillis(800);

  private record Value(String text, long expiresAt) {}

  private final StageTestDriver<Void> inputs = StageTestDriver.of((record, output) -> {});
  private final List<Change> changelog = new ArrayList<>();
  private Map<String, Value> model = new TreeMap<>();
  private StateSnapshot committed = StateSnapshot.EMPTY;
  private long time = 1_800_000_000_000L;
  private long nanos;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void storeAndChangelogFollowTheModel(long seed) {
    var random = new Random(seed);
    for (int batch = 0; batch < 60; batch++) {
      nanos += Duration.ofMillis(random.nextInt(400)).toNanos();
      var changed = new TreeMap<>(model);
      var store = committed.at(nanos).open();
      for (int i = random.nextInt(300); i > 0; i--) {
        process(store, changed, random);
      }
      if (random.nextInt(5) > 0) {
        model = changed;
        commit(store.snapshot(), random.nextInt(6) == 0);
      }
      if (random.nextInt(8) == 0) {
        commit(committed.withoutExpired(random.nextInt(20_000), random.nextBoolean()), false);
      }
      if (random.nextInt(10) == 0) {
        restore(random);
      }
      assertContent();
    }
    assertThat(committed.totals().entries())
        .as("expired entries were removed")
        .isLessThan(model.size());
  }

  private void process(StateStore store, Map<String, Value> changed, Random random) {
    store.advanceTo(recordAt(++time));
    var key = "key-" + random.nextInt(KEYS);
    var old = changed.get(key);
    assertThat(store.getText(key))
        .isEqualTo(old == null || old.expiresAt <= time ? null : old.text);
    var before = store.snapshot();
    var text = "v".repeat(random.nextInt(50) == 0 ? 2_000 : random.nextInt(3));
    switch (random.nextInt(6)) {
      case 0 -> {
        store.delete(key);
        changed.remove(key);
      }
      case 1 -> {
        store.putText(key, text);
        changed.put(key, new Value(text, Long.MAX_VALUE));
      }
      case 2 -> {
        store.putText(key, "rejected");
        store.rollBackTo(before);
      }
      default -> {
        store.putText(key, text, TTL);
        changed.put(key, new Value(text, time + TTL.toMillis()));
      }
    }
  }

  /** After a copy, the changes and the unchanged entries must restore the store on their own. */
  private void commit(StateSnapshot next, boolean copies) {
    var records = new ArrayList<Change>();
    next.changesSince(committed, records::add);
    if (copies) {
      next.visitUnchangedSince(committed, Keys.LOWEST, records::add);
      changelog.clear();
    }
    assertThat(records.stream().map(change -> ByteBuffer.wrap(change.key())))
        .doesNotHaveDuplicates();
    changelog.addAll(records);
    committed = next;
  }

  /** Restores with too little memory, and writes the tombstones of the dropped entries. */
  private void restore(Random random) {
    var loader = new StateLoader();
    changelog.forEach(loader::add);
    loader.packExpired(committed.totals().memory() - random.nextInt(10_000));
    var restored = loader.snapshot();
    assertThat(restored.totals().checksum()).isEqualTo(committed.totals().checksum());
    var target = restored.withoutPackedEntries();
    committed = restored;
    while (committed != target) {
      commit(committed.towards(target, 2_000), false);
    }
  }

  private void assertContent() {
    var visible = new TreeMap<String, String>();
    var store = committed.open();
    store.advanceTo(recordAt(time));
    store.forEach(
        Keys.LOWEST, (key, value) -> visible.put(new String(key, UTF_8), new String(value, UTF_8)));
    var expected = new TreeMap<String, String>();
    model.forEach(
        (key, value) ->
            expected.compute(key, (same, none) -> value.expiresAt > time ? value.text : null));
    assertThat(visible).isEqualTo(expected);

    var compacted = new TreeMap<ByteBuffer, byte[]>();
    changelog.forEach(
        change -> compacted.compute(ByteBuffer.wrap(change.key()), (key, old) -> change.value()));
    long bytes = 0;
    long checksum = 0;
    for (var record : compacted.entrySet()) {
      bytes += record.getKey().remaining() + record.getValue().length + 128;
      checksum += storedChecksum(record.getKey().array(), record.getValue());
    }
    assertThat(committed.open().bytes()).isEqualTo(bytes);
    assertThat(committed.totals().checksum()).isEqualTo(checksum);
    assertThat(committed.totals().memory())
        .isEqualTo(StateSnapshot.fromChangelog(changelog).totals().memory());
  }

  /** The checksum of a changelog record, as committed offsets contain it. */
  private static long storedChecksum(byte[] key, byte[] value) {
    var ofKey = new CRC32();
    ofKey.update(key);
    var ofValue = new CRC32C();
    ofValue.update(value);
    long mixed = (ofKey.getValue() << 32 | ofValue.getValue()) * 0x9e3779b97f4a7c15L;
    return (mixed ^ mixed >>> 32) * 0x9e3779b97f4a7c15L;
  }

  private InputRecord recordAt(long timestamp) {
    return inputs.record("key", "value", Instant.ofEpochMilli(timestamp));
  }
}
