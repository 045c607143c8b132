package io.hamstring.contract.records;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The dead letters that a stage reprocesses: from its group's offsets in the dead-letter topic up
 * to end offsets fixed in advance. A record that fails again is appended after the range.
 *
 * @param ends the offset after the last dead letter, indexed by partition number
 */
public record DeadLetterRange(List<Long> ends) {

  public DeadLetterRange {
    ends = List.copyOf(ends);
  }

  /** Parses the output of {@link #encoded}, or returns empty for any other string. */
  public static Optional<DeadLetterRange> parse(String text) {
    var numbers = List.of(text.split(",", -1));
    return numbers.stream().allMatch(number -> number.matches("[0-9]{1,18}"))
        ? Optional.of(new DeadLetterRange(numbers.stream().map(Long::valueOf).toList()))
        : Optional.empty();
  }

  /** The end offsets, separated by commas. */
  public String encoded() {
    return ends.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  /** The end offset for a partition, or 0 if the partition was added after the range was fixed. */
  public long endOf(int partition) {
    return partition < ends.size() ? ends.get(partition) : 0;
  }
}
