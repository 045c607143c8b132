package io.hamstring.dns.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.StateStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BoundedStoreTest {

  private final StateStore content = StateSnapshot.EMPTY.open();
  private final BoundedStore store = new BoundedStore(content, StateLimit.ofEntries(100));

  @Test
  void theOldestValuesAreEvictedAndCounted() {
    fill(101, 1);

    assertThat(content.size()).isEqualTo(90);
    assertThat(evictions()).isEqualTo(11);
    assertThat(text("key10")).isEmpty();
    assertThat(text("key11")).contains("value11");
  }

  @Test
  void outdatedValuesGoFirstAndAreNoLoss() {
    store.put("suspicious", new Value(-1, 1, ""));
    fill(1_000, 60);

    assertThat(content.size()).isBetween(90, 100);
    assertThat(text("suspicious")).isEmpty();
    assertThat(evictions()).isZero();
  }

  @Test
  void aSuspiciousValueSurvivesAnEvictionByALineFromTheFuture() {
    store.put("suspicious", new Value(-1, 1, "kept"));
    fill(99, 1);

    store.put("future", new Value(1_000_000, 0, ""));

    assertThat(text("suspicious")).contains("kept");
    assertThat(evictions()).isEqualTo(11);
  }

  @Test
  void theLimitInBytesHoldsAfterEachWrite() {
    var small = new BoundedStore(content, StateLimit.ofBytes(10_000));
    var random = new Random(1);
    for (int i = 0; i < 500; i++) {
      small.put("key" + random.nextInt(50), new Value(i, 0, "x".repeat(random.nextInt(3_000))));

      assertThat(content.bytes()).isBetween(1L, 10_000L);
    }
  }

  @Test
  void aValueOfALaterReleaseIsEvicted() {
    content.put("key", new byte[] {BoundedStore.VERSION + 1});

    assertThat(text("key")).isEmpty();
    assertThat(evictions()).isOne();
  }

  @Test
  void anyTextIsReadAsItWasWritten() {
    for (var text :
        List.of("", "plain", "bücher", "half " + Character.MIN_HIGH_SURROGATE, "я".repeat(5_000))) {
      store.put(text, new Value(0, 0, text));

      assertThat(text(text)).contains(text);
    }
  }

  @Test
  void aDeletionIsNoEvictionAndLeavesEarlierSnapshots() {
    fill(1, 1);
    var before = content.snapshot();

    store.delete("key0");

    assertThat(content.size()).isZero();
    assertThat(evictions()).isZero();
    assertThat(before.open().get("key0")).startsWith(BoundedStore.VERSION);
  }

  private void fill(int count, int secondsApart) {
    for (int i = 0; i < count; i++) {
      store.put("key" + i, new Value((long) i * secondsApart, 0, "value" + i));
    }
  }

  private Optional<String> text(String key) {
    return store.get(key, ValueReader::getText);
  }

  private long evictions() {
    return content.snapshot().totals().evictions();
  }

  private record Value(long second, double priority, String text) implements StateValue {

    @Override
    public int version() {
      return BoundedStore.VERSION;
    }

    @Override
    public long latest() {
      return second * 1_000_000;
    }

    @Override
    public Duration retention() {
      return Duration.ofMinutes(5);
    }

    @Override
    public void writeTo(ValueWriter out) {
      out.putText(text);
    }
  }
}
