package io.hamstring.recovery.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.stage.StateSnapshot.Change;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChangeTableTest {

  @ParameterizedTest
  @ValueSource(ints = {1, 20, 5_000})
  void behavesLikeALinkedHashMapWhileItGrowsAndShrinks(int keys) {
    var random = new Random(keys);
    var table = new ChangeTable(keys);
    var expected = new LinkedHashMap<String, Change>();
    for (int pass = 0; pass < 2; pass++) {
      for (int tombstonePercent : new int[] {0, 50, 98, 10}) {
        for (int i = 0; i < 10_000; i++) {
          var key = "k" + random.nextInt(keys);
          boolean deletes = random.nextInt(100) < tombstonePercent;
          var change = new Change(key.getBytes(UTF_8), deletes ? null : new byte[0], i);
          assertThat(table.apply(change))
              .isSameAs(deletes ? expected.remove(key) : expected.put(key, change));
        }
        table.removeIf(
            change -> change.writtenAt() % 3 == 0,
            removed -> expected.remove(new String(removed.key(), UTF_8)));
      }
      assertThat(expected.values()).noneMatch(change -> change.writtenAt() % 3 == 0);
      assertThat(List.copyOf(table.drain())).isEqualTo(List.copyOf(expected.values()));
      expected.clear();
    }
  }
}
