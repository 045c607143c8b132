package io.hamstring.e2e.drill;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Counts by record ID what has become of the records of one pipeline. Not thread-safe. */
public final class RecordTally {

  /** When each record was sent, in seconds; the index is its ID. */
  private final List<Double> sentAt = new ArrayList<>();

  private final Map<Integer, Integer> outputs = new HashMap<>();
  private final Set<Integer> deadLetters = new HashSet<>();
  private double slowest;

  /** Returns the ID of a record that is sent now. */
  public int send(double now) {
    sentAt.add(now);
    return sentAt.size() - 1;
  }

  public void addOutput(int id) {
    if (outputs.merge(id, 1, Integer::sum) == 1 && id < sentAt.size()) {
      slowest = Math.max(slowest, sentAt.getLast() - sentAt.get(id));
    }
  }

  public void addDeadLetter(int id) {
    deadLetters.add(id);
  }

  /**
   * Returns the current counts, and resets the maximum that is reported as {@code slowestMillis}.
   */
  public RecordCounts counts(double now) {
    var waiting = ids(id -> !outputs.containsKey(id) && !deadLetters.contains(id));
    var repeated = ids(id -> outputs.getOrDefault(id, 0) > 1);
    int slowestMillis = (int) Math.round(slowest * 1000);
    slowest = 0;
    return new RecordCounts(
        sentAt.size(),
        slowestMillis,
        waiting.size(),
        waiting.isEmpty() ? 0 : (int) Math.round(now - sentAt.get(waiting.getFirst())),
        waiting.isEmpty() ? -1 : waiting.getFirst(),
        waiting.size() < 2 ? 0 : (int) Math.round(now - sentAt.get(waiting.get(1))),
        deadLetters.size(),
        ids(id -> deadLetters.contains(id) && !outputs.containsKey(id)).size(),
        repeated.size(),
        repeated.isEmpty() ? -1 : repeated.getFirst(),
        repeated.isEmpty() ? -1 : repeated.getLast(),
        ids(id -> outputs.getOrDefault(id, 0) > 2).size());
  }

  private List<Integer> ids(IntPredicate which) {
    return IntStream.range(0, sentAt.size()).filter(which).boxed().toList();
  }
}
