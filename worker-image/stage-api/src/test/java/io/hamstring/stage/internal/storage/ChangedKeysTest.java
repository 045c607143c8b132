package io.hamstring.stage.internal.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.stage.LookupTable;
import io.hamstring.stage.LookupTables;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ChangedKeysTest {

  private static final byte[] A = {1};
  private static final byte[] B = {2};

  private final LookupTableStore store = new LookupTableStore("t");
  private final LookupTable table = LookupTables.of(List.of(store)).get("t");

  @BeforeEach
  void load() {
    store.finishLoad();
  }

  @Test
  void listsEachChangeAfterAVersionEvenIfItWasUndone() {
    LookupTableStore.logKeysOf(table);
    long start = version();
    put(A, B);
    put(A, null);
    put(B, A);

    assertThat(since(start).orElseThrow()).containsExactly(B, A, A);
    assertThat(since(start + 2).orElseThrow()).containsExactly(B);
    assertThat(since(version())).contains(List.of());
    assertThat(since(version() + 1)).isEmpty();
  }

  @Test
  void changesBeforeTheFirstUseOrAReloadAreUnknown() {
    long start = version();
    put(A, A);
    LookupTableStore.logKeysOf(table);
    assertThat(since(start)).isEmpty();
    put(B, B);
    assertThat(since(start)).isEmpty();

    long beforeReload = version();
    store.unload();
    store.finishLoad();

    assertThat(since(beforeReload)).isEmpty();
    assertThat(since(version())).isPresent();
  }

  @Test
  void theOldestKeysAreForgottenAtTheMemoryLimit() {
    LookupTableStore.logKeysOf(table);
    long start = version();
    for (int i = 0; i < 8; i++) {
      put(new byte[100_000], A);
    }

    assertThat(since(start + 2)).isEmpty();
    assertThat(since(start + 3).orElseThrow()).hasSize(5);
  }

  private long version() {
    return LookupTableStore.changesOf(table).version();
  }

  private Optional<List<byte[]>> since(long version) {
    return LookupTableStore.changesOf(table).since(version);
  }

  private void put(byte[] key, byte[] value) {
    store.put(key, value, Long.MAX_VALUE);
  }
}
