package io.hamstring.stage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.stage.internal.storage.LookupTableStore;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which record provides the row of a key that is in several partitions of a lookup table. */
class KeyInSeveralPartitionsTest {

  private final LookupTableStore store = new LookupTableStore("table");
  private final LookupTable table = LookupTables.of(List.of(store)).get("table");

  private record Written(int partition, long timestamp, String value) {}

  private boolean put(String key, Written record, long maxBytes) {
    var value = record.value() == null ? null : record.value().getBytes(UTF_8);
    return store.put(key.getBytes(UTF_8), value, record.partition(), record.timestamp(), maxBytes);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theRowDependsOnlyOnTheLatestRecordOfEachPartition(boolean isLoaded) {
    var random = new Random(1);
    var latest = new HashMap<String, Map<Integer, Written>>();
    if (isLoaded) {
      store.finishLoad();
    }
    for (int i = 0; i < 20_000; i++) {
      var key = "key" + random.nextInt(5_000);
      var value = !isLoaded && random.nextBoolean() ? null : "value" + i;
      var record = new Written(random.nextInt(3) * 100, random.nextInt(4) * 1_000L, value);
      put(key, record, Long.MAX_VALUE);
      latest.computeIfAbsent(key, first -> new HashMap<>()).put(record.partition(), record);
    }
    store.finishLoad();

    var expected = new HashMap<String, String>();
    var order = Comparator.comparingLong(Written::timestamp).thenComparingInt(Written::partition);
    latest.forEach(
        (key, records) ->
            records.values().stream()
                .max(order)
                .map(Written::value)
                .ifPresent(value -> expected.put(key, value)));
    var actual = new HashMap<String, String>();
    table.forEach(
        new byte[0], (key, value) -> actual.put(new String(key, UTF_8), new String(value, UTF_8)));
    assertThat(actual).isEqualTo(expected);
    assertThat(store.rows()).isEqualTo(expected.size());
    assertThat(store.keysInSeveralPartitions())
        .isEqualTo(latest.values().stream().filter(records -> records.size() > 1).count());
  }

  @Test
  void tombstonesDoNotKeepATableFromFitting() {
    for (int i = 0; i < 1_000; i++) {
      assertThat(put("key" + i, new Written(0, 1, null), 1_000)).isTrue();
    }
    assertThat(put("key", new Written(0, 1, "value"), 1_000)).isTrue();
    store.finishLoad();

    assertThat(table.getText("key")).isEqualTo("value");
    assertThat(store.bytes()).isLessThan(20);
  }
}
