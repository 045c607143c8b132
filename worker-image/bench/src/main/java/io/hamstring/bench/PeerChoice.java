package io.hamstring.bench;

import io.hamstring.bench.RoundRunner.Entry;
import io.hamstring.bench.candidate.PlainLoop;
import io.hamstring.bench.candidate.StreamsCandidate;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;

/**
 * The first phase of a workload, which uses short runs to find the best settings of each peer. A
 * peer is an implementation that Hamstring is compared with, such as Kafka Streams. Dropping the
 * other settings keeps the measured rounds short, so the machine's speed changes less within a
 * round.
 *
 * @param ratiosOf computes the ratios between Hamstring's candidates and the best peers from the
 *     given rounds
 */
record PeerChoice<R>(RoundRunner<R> runner, Function<List<List<R>>, List<Ratio>> ratiosOf) {

  /**
   * Returns Hamstring's candidates and the best configurations of the peers. A configuration is
   * among the best if a ratio uses it as its divisor ({@link Ratio#reference}). Returns all entries
   * if no ratio has a peer as its divisor.
   */
  List<Entry<R>> choose(List<Entry<R>> entries, Schedule schedule) throws IOException {
    if (schedule.choiceRounds() == 0 || entries.stream().noneMatch(PeerChoice::isPeer)) {
      return entries;
    }
    var rounds = runner.run(entries, schedule.forChoice(), " (choice)");
    var best = ratiosOf.apply(rounds).stream().map(Ratio::reference).toList();
    boolean hasBestPeer =
        entries.stream().anyMatch(entry -> isPeer(entry) && best.contains(entry.name()));
    return hasBestPeer
        ? entries.stream().filter(entry -> !isPeer(entry) || best.contains(entry.name())).toList()
        : entries;
  }

  /**
   * Whether the entry is one of the alternative configurations of Kafka Streams or of the {@link
   * PlainLoop}.
   */
  private static boolean isPeer(Entry<?> entry) {
    return entry.name().contains(StreamsCandidate.PREFIX)
        || entry.name().startsWith(PlainLoop.SERIAL_100);
  }
}
