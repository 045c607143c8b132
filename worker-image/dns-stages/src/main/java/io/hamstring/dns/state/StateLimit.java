package io.hamstring.dns.state;

import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.stage.StateStore;

/** How large the state of one partition may become. */
public record StateLimit(int entries, long bytes) {

  /**
   * The default limit per partition. A worker in a default-size pod has room for about 15 full
   * partitions.
   */
  public static final int DEFAULT_BYTES = 4 << 20;

  /** A limit for values that all have about the same size. */
  public static StateLimit ofEntries(int entries) {
    return new StateLimit(entries, Long.MAX_VALUE);
  }

  public static StateLimit ofBytes(long bytes) {
    return new StateLimit(Integer.MAX_VALUE, bytes);
  }

  /** Reads the limit from the {@code maxStateBytes} setting. */
  public static StateLimit ofBytes(ConfigSection config) {
    return ofBytes(config.bytes("maxStateBytes", DEFAULT_BYTES));
  }

  boolean isExceededBy(StateStore store) {
    return store.size() > entries || store.bytes() > bytes;
  }

  /**
   * The size to which an eviction shrinks the store: 90% of this limit. The headroom keeps
   * evictions rare, because each one reads the whole store.
   */
  StateLimit afterEviction() {
    return new StateLimit(entries - entries / 10, bytes - bytes / 10);
  }
}
