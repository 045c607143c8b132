package io.hamstring.e2e.nodes;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/**
 * Restarts one broker, and then repeatedly disconnects a node that hosts a broker. The faults do
 * not overlap.
 */
final class BrokerDrill {

  private static final int FIRST_FAULT_AT = 20;
  private static final int CUT_SECONDS = 35;

  /**
   * The time from the start of one fault to the start of the next, long enough for the broker to
   * rejoin the ISR and lead its partitions again.
   */
  private static final int SECONDS_PER_FAULT = 100;

  /**
   * The status conditions configured by {@code spec.alerts}. A broker restart must raise none of
   * them.
   */
  private static final Set<String> ALERTS =
      Set.of(
          "RepeatedMembershipLoss",
          "InputWithoutOutput",
          "AbortsWhileLagGrows",
          "BlockedByTransaction");

  private BrokerDrill() {}

  static List<FaultSchedule.Entry> schedule(int runs) {
    var entries = new ArrayList<FaultSchedule.Entry>();
    entries.add(new FaultSchedule.Entry(FIRST_FAULT_AT, Fault.RESTART_BROKER, 1, 0));
    for (int run = 1; run <= runs; run++) {
      int at = FIRST_FAULT_AT + run * SECONDS_PER_FAULT;
      entries.add(new FaultSchedule.Entry(at, Fault.CUT_FOLLOWER_NODE, CUT_SECONDS, run));
    }
    return entries;
  }

  static int seconds(int runs) {
    return FIRST_FAULT_AT + runs * SECONDS_PER_FAULT + CUT_SECONDS;
  }

  static List<String> alertsOfTheRestart(Timeline timeline) {
    return timeline.conditions().stream()
        .filter(span -> span.from() < FIRST_FAULT_AT + SECONDS_PER_FAULT)
        .filter(span -> ALERTS.contains(Timeline.typeOf(span)))
        .map(span -> "the restart of one broker has raised " + Timeline.describe(span))
        .toList();
  }

  /**
   * Summarizes the delays caused by the disconnected nodes.
   *
   * @param longestWait the longest delay of the records sent during a fault, in seconds
   */
  static String summary(Timeline timeline, ToDoubleFunction<Span> longestWait) {
    var waits =
        timeline.faults().stream()
            .filter(fault -> fault.name().equals(Fault.CUT_FOLLOWER_NODE.id()))
            .mapToDouble(longestWait)
            .sorted()
            .toArray();
    return waits.length == 0
        ? "No node was cut."
        : String.format(
            Locale.ROOT,
            "The longest wait of a record in seconds, median / worst of %d runs: %.1f / %.1f",
            waits.length,
            (waits[(waits.length - 1) / 2] + waits[waits.length / 2]) / 2,
            waits[waits.length - 1]);
  }
}
