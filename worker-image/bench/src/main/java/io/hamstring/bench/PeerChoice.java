package io.hamstring.bench;

import io.hamstring.bench.RoundRunner.Entry;
import io.hamstring.bench.candidate.PlainLoop;
import io.hamstring.bench.candidate.StreamsCandidate;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;

/**
 * The first phase of a workload, which finds each peer's best settings in short runs. The measured
 * rounds then have few candidates, so the machine's speed changes less within one round.
 *
 * @param ratiosOf compares our runs with the best peers of these rounds
 */
record PeerChoice<R>(RoundRunner<R> runner, Function<List<List<R>>, List<Ratio>> ratiosOf) {

  /**
   * Returns our candidates and the best peers, which are those that a ratio refers to. If no ratio
   * refers to a peer, all entries are kept.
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

  /** Whether it is one of several settings of Kafka Streams or of the bare loop. */
  private static boolean isPeer(Entry<?> entry) {
    return entry.name().contains(StreamsCandidate.PREFIX)
        || entry.name().startsWith(PlainLoop.SERIAL_100);
  }
}
