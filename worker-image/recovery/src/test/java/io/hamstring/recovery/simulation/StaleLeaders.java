package io.hamstring.recovery.simulation;

import io.hamstring.recovery.client.LogEnd;
import io.hamstring.stage.Partition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Former leaders that still respond to clients, with the log that they had before the election. */
public final class StaleLeaders {

  /** Whether a log end can be verified with other brokers. */
  public boolean otherBrokersRespond = true;

  private final SimulatedKafka kafka;
  private final Map<Partition, LogEnd> ends = new HashMap<>();
  private int refutedAnswers;

  StaleLeaders(SimulatedKafka kafka) {
    this.kafka = kafka;
  }

  /** Elects a new leader for an input partition without informing the former one. */
  public void isolateInputLeader(Partition partition) {
    isolate(partition, inputEnd(partition));
  }

  /** Elects a new leader for a changelog partition without informing the former one. */
  public void isolateChangelogLeader(Partition partition) {
    isolate(partition, changelogEnd(partition));
  }

  private void isolate(Partition partition, LogEnd end) {
    ends.putIfAbsent(partition, end);
    kafka.electLeader(partition);
  }

  /** Informs all former leaders of their successors. */
  public void reconnect() {
    ends.clear();
  }

  /** The number of verifications that found a longer log than the stale leader has. */
  public int refutedAnswers() {
    return refutedAnswers;
  }

  Optional<LogEnd> staleEnd(Partition partition) {
    return Optional.ofNullable(ends.get(partition));
  }

  LogEnd inputEnd(Partition partition) {
    var log = kafka.topics.log(partition);
    return new LogEnd(log.range().highWatermark(), log.leaderEpoch());
  }

  LogEnd changelogEnd(Partition partition) {
    return new LogEnd(
        kafka.transactions.logs.end(partition), kafka.topics.log(partition).leaderEpoch());
  }

  Map<Partition, LogEnd> verify(Set<Partition> partitions, Function<Partition, LogEnd> current) {
    var verified = new TreeMap<Partition, LogEnd>();
    for (var partition : partitions) {
      if (otherBrokersRespond && kafka.topics.has(partition.topic())) {
        var end = current.apply(partition);
        verified.put(partition, end);
        refutedAnswers += staleEnd(partition).orElse(end).offset() < end.offset() ? 1 : 0;
      }
    }
    return verified;
  }
}
