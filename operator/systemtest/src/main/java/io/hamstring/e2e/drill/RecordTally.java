package io.hamstring.e2e.drill;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Counts by record ID what has become of the records of one pipeline. Not thread-safe. */
final class RecordTally {

  /** When each record was sent, in seconds; the index is its ID. */
  private final List<Double> sentAt = new ArrayList<>();

  private final Map<Integer, Integer> outputs = new HashMap<>();
  private final Set<Integer> deadLetters = new HashSet<>();
  private double slowest;

  /** Returns the ID of a record that is sent now. */
  int send(double now) {
    sentAt.add(now);
    return sentAt.size() - 1;
  }

  void addOutput(int id) {
    if (outputs.merge(id, 1, Integer::sum) == 1 && id < sentAt.size()) {
      slowest = Math.max(slowest, sentAt.get(sentAt.size() - 1) - sentAt.get(id));
    }
  }

  void addDeadLetter(int id) {
    deadLetters.add(id);
  }

  /**
   * The counts as {@code name=value}. A record waits until it has an output or a dead letter, so a
   * short {@code wait} shows that no earlier record is missing. {@code slowestMs} is the longest
   * time from a record to its output since the previous call, in steps of the interval between two
   * records.
   */
  String describe(double now) {
    var waiting = ids(id -> !outputs.containsKey(id) && !deadLetters.contains(id));
    var repeated = ids(id -> outputs.getOrDefault(id, 0) > 1);
    long slowestMs = Math.round(slowest * 1000);
    slowest = 0;
    return String.format(
        Locale.ROOT,
        "sent=%d slowestMs=%d waiting=%d wait=%.0f firstWaiting=%d secondWait=%.0f dead=%d onlyDead=%d repeated=%d firstRepeated=%d lastRepeated=%d thrice=%d",
        sentAt.size(),
        slowestMs,
        waiting.size(),
        waiting.isEmpty() ? 0 : now - sentAt.get(waiting.get(0)),
        waiting.isEmpty() ? -1 : waiting.get(0),
        waiting.size() < 2 ? 0 : now - sentAt.get(waiting.get(1)),
        deadLetters.size(),
        ids(id -> deadLetters.contains(id) && !outputs.containsKey(id)).size(),
        repeated.size(),
        repeated.isEmpty() ? -1 : repeated.get(0),
        repeated.isEmpty() ? -1 : repeated.get(repeated.size() - 1),
        ids(id -> outputs.getOrDefault(id, 0) > 2).size());
  }

  private List<Integer> ids(IntPredicate which) {
    return IntStream.range(0, sentAt.size()).filter(which).boxed().toList();
  }
}
