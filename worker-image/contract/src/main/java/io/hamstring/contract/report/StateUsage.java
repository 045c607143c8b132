package io.hamstring.contract.report;

import java.util.List;

/**
 * The state memory that a worker cannot reclaim by removing expired entries. Not public API.
 *
 * @param stores one per assigned partition whose restore is complete
 * @param awaitedBytes estimated additional memory required by partitions that are blocked on memory
 * @param nearlyFull set at {@value #WARNING_PERCENT}% of {@link StateReport#limit} and cleared
 *     below {@value #CLEAR_PERCENT}%; never set for built-in stages, which bound their own state
 */
public record StateUsage(List<Store> stores, long awaitedBytes, boolean nearlyFull) {

  public static final int WARNING_PERCENT = 80;
  public static final int CLEAR_PERCENT = 75;

  public StateUsage {
    stores = stores == null ? List.of() : List.copyOf(stores);
  }

  /** The state store of one input partition. */
  public record Store(String topic, int partition, long unexpiredBytes) {}

  /** The total over all stores. */
  public long unexpiredBytes() {
    return stores.stream().mapToLong(Store::unexpiredBytes).sum();
  }
}
