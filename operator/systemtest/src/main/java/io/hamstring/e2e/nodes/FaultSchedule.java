package io.hamstring.e2e.nodes;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Random;

/** Draws the faults of a run from a seed. */
final class FaultSchedule {

  private static final int MIN_GAP_SECONDS = 10;
  private static final int MAX_GAP_SECONDS = 45;
  private static final int CHOICES = 1000;

  /**
   * One fault of the schedule.
   *
   * @param at seconds since the start
   * @param seconds how long it lasts
   * @param choice a random number that selects the worker, node, broker or stage
   */
  record Entry(int at, Fault fault, int seconds, int choice) {}

  private FaultSchedule() {}

  /**
   * Generates a random schedule. Faults are taken from a shuffled list of all kinds rather than
   * chosen independently, so that a run contains every kind.
   */
  static List<Entry> draw(long seed, int totalSeconds) {
    var random = new Random(seed);
    var entries = new ArrayList<Entry>();
    var freeAt = new EnumMap<Fault.Target, Integer>(Fault.Target.class);
    var stack = new ArrayList<Fault>();
    for (int at = MIN_GAP_SECONDS;
        at < totalSeconds;
        at += random.nextInt(MIN_GAP_SECONDS, MAX_GAP_SECONDS + 1)) {
      if (stack.size() < Fault.DRAWN.size()) {
        stack.addAll(shuffled(random));
      }
      int now = at;
      var next =
          stack.stream()
              .filter(candidate -> freeAt.getOrDefault(candidate.target, 0) <= now)
              .findFirst();
      if (next.isPresent()) {
        var fault = next.get();
        stack.remove(fault);
        int seconds = random.nextInt(fault.minSeconds, fault.maxSeconds + 1);
        entries.add(new Entry(at, fault, seconds, random.nextInt(CHOICES)));
        freeAt.put(fault.target, at + seconds + fault.target.restSeconds);
      }
    }
    entries.add(
        new Entry(
            totalSeconds,
            Fault.LOSE_LEADERS,
            Fault.LOSE_LEADERS.minSeconds,
            random.nextInt(CHOICES)));
    return entries;
  }

  /** The faults of {@link Fault#DRAWN} in random order, with the worker faults included twice. */
  private static List<Fault> shuffled(Random random) {
    var faults = new ArrayList<>(Fault.DRAWN);
    faults.addAll(List.of(Fault.KILL_WORKER, Fault.FREEZE_WORKER));
    Collections.shuffle(faults, random);
    return faults;
  }
}
