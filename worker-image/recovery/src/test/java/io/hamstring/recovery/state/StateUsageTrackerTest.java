package io.hamstring.recovery.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.TestPartitions;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StageTestDriver;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.StateStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How often a store with 5,000 entries is measured. */
class StateUsageTrackerTest {

  private final StateUsageTracker tracker = new StateUsageTracker(1 << 20, true);
  private final AssignedPartitions partitions = TestPartitions.create(1, false);
  private final StateStore store = StateSnapshot.EMPTY.open();

  @BeforeEach
  void fillStore() {
    partitions.add(Set.of(new Partition("in", 0)), Instant.EPOCH);
    partitions.all().forEach(partition -> TestPartitions.locate(partition, 0));
    store.advanceTo(StageTestDriver.of((record, output) -> {}).record("key", "value"));
    for (int key = 0; key < 5_000; key++) {
      store.putText("key" + key, "value");
    }
  }

  @Test
  void storeWithExpiringEntriesIsMeasuredAgainAfterTwoMicrosecondsPerEntry() {
    store.putText("key0", "value", Duration.ofHours(1));
    long first = usageAt(0);
    store.delete("key1");

    assertThat(usageAt(9)).isEqualTo(first);
    assertThat(usageAt(10)).isLessThan(first);
  }

  @Test
  void otherStoreIsAlwaysCurrent() {
    long first = usageAt(0);
    store.delete("key1");

    assertThat(usageAt(0)).isLessThan(first);
  }

  private long usageAt(long millis) {
    partitions.all().forEach(partition -> TestPartitions.setState(partition, store.snapshot()));
    return tracker
        .update(partitions.all(), 0, 0, Duration.ofMillis(millis).toNanos())
        .unexpiredBytes();
  }
}
