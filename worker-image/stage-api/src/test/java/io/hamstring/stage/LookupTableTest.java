package io.hamstring.stage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.stage.internal.storage.LookupTableStore;
import io.hamstring.stage.internal.storage.StampedRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LookupTableTest {

  private final LookupTableStore store = new LookupTableStore("merchants");
  private final LookupTable table = LookupTables.of(List.of(store)).get("merchants");

  private static class Enrich implements RecordProcessor {
    LookupTable merchants;

    @Override
    public void init(StageContext context, LookupTables tables) {
      merchants = tables.get("merchants");
    }

    @Override
    public void process(InputRecord record, RecordOutput output) {
      output.send(record.key(), String.valueOf(merchants.getText(record.text())));
    }
  }

  @Test
  void matchesASortedMapAfterRandomChanges() {
    var random = new Random(7);
    var expected = new TreeMap<String, String>();
    store.finishLoad();
    for (int i = 0; i < 20_000; i++) {
      var key = Integer.toString(random.nextInt(3_000), 7);
      var value = random.nextInt(3) == 0 ? null : "v" + i;
      store.put(bytes(key), value == null ? null : bytes(value), Long.MAX_VALUE);
      expected.compute(key, (same, old) -> value);
      assertThat(table.getText(key)).isEqualTo(value);
    }
    for (var prefix : List.of("", "1", "66", "9")) {
      var visited = new ArrayList<Map.Entry<String, String>>();
      table.forEach(
          bytes(prefix),
          (key, value) -> visited.add(Map.entry(new String(key, UTF_8), new String(value, UTF_8))));
      assertThat(visited)
          .containsExactlyElementsOf(expected.subMap(prefix, prefix + "~").entrySet());
    }
    assertThat(store.rows()).isEqualTo(expected.size());
    assertThat(store.bytes())
        .isEqualTo(
            expected.entrySet().stream()
                .mapToLong(
                    row ->
                        StampedRows.of(bytes(row.getKey()), bytes(row.getValue()), 0, 0).memory())
                .sum());
  }

  @Test
  void aStageCannotModifyARowThroughItsArrays() {
    store.put(bytes("k"), bytes("v"), Long.MAX_VALUE);
    store.finishLoad();
    table.get("k")[0] = 0;
    table.forEach(new byte[0], (key, value) -> key[0] = value[0] = 0);
    assertThat(table.getText("k")).isEqualTo("v");
    assertThat(table.get((byte[]) null)).isNull();
  }

  @Test
  void aFullStoreRefusesOnlyGrowth() {
    store.put(bytes("k"), bytes("v"), Long.MAX_VALUE);
    store.finishLoad();
    assertThat(store.put(bytes("k"), bytes("longer"), 0)).isFalse();
    assertThat(table.getText("k")).isEqualTo("v");
    assertThat(store.put(bytes("k"), bytes("w"), 0)).isTrue();
    assertThat(store.put(bytes("k"), null, 0)).isTrue();
  }

  @Test
  void anUnknownNameListsTheValidOnes() {
    assertThatThrownBy(() -> LookupTables.of(List.of(store)).get("shops"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("\"shops\"", "[merchants]");
  }

  @Test
  void theDriverPutsAndDeletesRows() throws Exception {
    var driver = StageTestDriver.of(new Enrich()).putRow("merchants", "m1", "food");
    assertThat(driver.process("m1").outputs().get(0).value()).asString(UTF_8).isEqualTo("food");
    driver.deleteRow("merchants", "m1");
    assertThat(driver.process("m1").outputs().get(0).value()).asString(UTF_8).isEqualTo("null");
    assertThatThrownBy(() -> driver.putRow("merchant", "m1", "food"))
        .hasMessageContaining("[merchants]");
  }

  @Test
  void aStatefulStageCannotReadATableInInit() {
    var stage =
        new StatefulRecordProcessor() {
          @Override
          public void init(StageContext context, LookupTables tables) {
            tables.get("merchants").get("m1");
          }

          @Override
          public void process(InputRecord record, StateStore state, RecordOutput output) {}
        };
    assertThatThrownBy(() -> StageTestDriver.withState(stage))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("merchants is not loaded");
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }
}
