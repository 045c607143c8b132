package io.hamstring.contract.records;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The dead letters that a stage processes again: from its group's offsets in the dead-letter topic
 * up to ends that were fixed beforehand. A record that fails again is written behind them.
 *
 * @param ends by partition number, the offset after the last dead letter
 */
public record DeadLetterRange(List<Long> ends) {

  public DeadLetterRange {
    ends = List.copyOf(ends);
  }

  /** Empty unless {@link #encoded} has written the text. */
  public static Optional<DeadLetterRange> parse(String text) {
    var numbers = List.of(text.split(",", -1));
    return numbers.stream().allMatch(number -> number.matches("[0-9]{1,18}"))
        ? Optional.of(new DeadLetterRange(numbers.stream().map(Long::valueOf).toList()))
        : Optional.empty();
  }

  /** The ends, separated by commas. */
  public String encoded() {
    return ends.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  /** A partition that was added later has no dead letter of this range. */
  public long endOf(int partition) {
    return partition < ends.size() ? ends.get(partition) : 0;
  }
}
