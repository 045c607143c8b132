package io.hamstring.contract.offsets;

import java.util.OptionalLong;

/**
 * The part of the offset metadata in which a partition of a sorted chain publishes its time: it has
 * committed all its outputs with an earlier timestamp. A stage's time is the minimum over its
 * partitions, and is unknown while one of them has no mark.
 *
 * @param time in epoch milliseconds, not negative
 */
public record TimeMark(long time) {

  /** The published time, or empty if the metadata has no mark. */
  public static OptionalLong in(String metadata) {
    return MetadataFields.parse(metadata)
        .number(MetadataKey.TIME)
        .map(OptionalLong::of)
        .orElseGet(OptionalLong::empty);
  }

  /** Adds the mark to metadata that has none. */
  public String appendTo(String metadata) {
    return MetadataFields.append(metadata, MetadataKey.TIME, Long.toString(time));
  }
}
