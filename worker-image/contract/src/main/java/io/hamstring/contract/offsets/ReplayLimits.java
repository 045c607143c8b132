package io.hamstring.contract.offsets;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The records to omit from a look-back, in which a stage rebuilds its state by rereading records
 * before the committed offset. These records never changed the state, and may crash the process.
 * The limits are stored in the offset metadata, next to the {@code from} key that older workers
 * read.
 *
 * @param floor records before this offset are not replayed
 * @param skipped the offsets of the most recent records that were dead-lettered or skipped, in
 *     ascending order
 */
public record ReplayLimits(long floor, List<Long> skipped) {

  public static final ReplayLimits NONE = new ReplayLimits(0, List.of());

  /** Limits the number of stored offsets, because brokers accept 4,096 characters of metadata. */
  private static final int MAX_SKIPPED = 32;

  private static final Pattern FORMAT = Pattern.compile("\\d{1,18}(?:,\\d{1,18}){0,64}");

  /**
   * Parses the limits. If the metadata contains none, the result excludes all records before the
   * offset {@code afterLastPoisonRecord}, because only later records are known to be safe to
   * replay.
   */
  public static ReplayLimits parse(String metadata, long afterLastPoisonRecord) {
    var found = MetadataFields.parse(metadata).match(MetadataKey.REPLAY_LIMITS, FORMAT);
    if (afterLastPoisonRecord == 0 || found.isEmpty()) {
      return new ReplayLimits(afterLastPoisonRecord, List.of());
    }
    var numbers = Stream.of(found.get().group().split(",")).map(Long::valueOf).toList();
    return new ReplayLimits(numbers.getFirst(), numbers.subList(1, numbers.size()));
  }

  public ReplayLimits skipping(long offset) {
    var all = new ArrayList<>(skipped);
    all.add(offset);
    long newFloor = all.size() > MAX_SKIPPED ? all.removeFirst() + 1 : floor;
    return new ReplayLimits(newFloor, List.copyOf(all));
  }

  public String appendTo(String metadata) {
    var text = new StringBuilder().append(floor);
    skipped.forEach(offset -> text.append(',').append(offset));
    return MetadataFields.append(metadata, MetadataKey.REPLAY_LIMITS, text.toString());
  }
}
