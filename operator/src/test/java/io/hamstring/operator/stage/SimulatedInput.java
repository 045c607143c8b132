package io.hamstring.operator.stage;

import io.hamstring.kafka.membership.PartitionHandover.Offsets;
import io.hamstring.stage.Partition;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The input topic of a simulated stage, and the consumer group that shares its partitions. */
final class SimulatedInput {

  private static final int PARTITIONS = 6;
  private static final int RECORDS_PER_SECOND = 4;
  private static final int EARLIER_RECORDS = 20_000;

  enum Traffic {
    NONE,
    ALL_PARTITIONS,
    ONE_PARTITION,
    /** The traffic is in one partition, which the assignor always gives to the oldest worker. */
    OUT_OF_REACH
  }

  /** The records on which every version fails. */
  enum BadRecords {
    NONE(0),
    /** The first of 20,000 records that the stage processes after its creation. */
    ONE_LONG_AGO(0),
    RARE(5000),
    REGULAR(100);

    private final int oneIn;

    BadRecords(int oneIn) {
      this.oneIn = oneIn;
    }

    boolean keepArriving() {
      return oneIn > 0;
    }
  }

  /** One partition. */
  final class Log {

    final Partition partition;
    long committed;
    SimulatedWorker owner;

    private final Set<Long> bad = new HashSet<>();
    private final Set<Long> refunds = new HashSet<>();
    private long end;

    private Log(int number) {
      partition = new Partition("in", number);
    }

    boolean hasRecords() {
      return committed < end;
    }

    boolean hasNextAnOutput() {
      return (committed * logs.size() + partition.number()) % recordsPerOutput == 0;
    }

    boolean isNextBad() {
      int oneIn = badRecords.oneIn;
      return bad.contains(committed)
          || random != null && random.isBad(partition.number(), committed)
          || oneIn > 0 && (committed + partition.number() * oneIn / PARTITIONS) % oneIn == 50;
    }

    boolean isNextRefund() {
      return refunds.contains(committed)
          || random != null && random.isRefund(partition.number(), committed);
    }

    void makeNextBad() {
      bad.add(committed);
    }

    void makeNextRefund() {
      refunds.add(committed);
    }
  }

  final BadRecords badRecords;
  final List<Log> logs;

  /** Null if the bad records are those of {@link #badRecords}. */
  final RandomRecords random;

  int recordsPerOutput = 1;

  /** Whether each random record that arrives is bad. */
  boolean isInBurst;

  /** Records that were committed outside a trial, and those of them that were discarded. */
  long provenRecords;

  long provenDiscards;

  private List<SimulatedWorker> members = List.of();
  private Traffic traffic = Traffic.NONE;

  SimulatedInput(BadRecords badRecords) {
    this(badRecords, null, PARTITIONS);
    if (badRecords == BadRecords.ONE_LONG_AGO) {
      logs.get(0).makeNextBad();
      logs.forEach(log -> log.end = EARLIER_RECORDS / PARTITIONS);
    }
  }

  SimulatedInput(RandomRecords random) {
    this(BadRecords.NONE, random, random.partitions());
  }

  private SimulatedInput(BadRecords badRecords, RandomRecords random, int partitions) {
    this.badRecords = badRecords;
    this.random = random;
    logs = IntStream.range(0, partitions).mapToObj(Log::new).toList();
  }

  /** Appends the records of one second. */
  void produce(Traffic current) {
    traffic = current;
    if (traffic == Traffic.ALL_PARTITIONS && random != null) {
      produceRandomRecords();
    } else if (traffic == Traffic.ALL_PARTITIONS) {
      logs.forEach(log -> log.end += RECORDS_PER_SECOND);
    } else if (traffic != Traffic.NONE) {
      logs.get(0).end += RECORDS_PER_SECOND * PARTITIONS;
    }
  }

  private void produceRandomRecords() {
    long first = end();
    for (long i = first; i < first + RandomRecords.PER_SECOND; i++) {
      var log = logs.get((int) (i % logs.size()));
      if (isInBurst) {
        log.bad.add(log.end);
      }
      log.end++;
    }
  }

  /** Balances the partitions among these workers, the oldest first, and moves as few as it can. */
  void assign(List<SimulatedWorker> current) {
    if (!current.equals(members)) {
      members = current;
      logs.stream().filter(log -> !members.contains(log.owner)).forEach(log -> log.owner = null);
      if (!members.isEmpty()) {
        balance();
      }
    }
    if (traffic == Traffic.OUT_OF_REACH && !members.isEmpty()) {
      logs.get(0).owner = members.get(0);
    }
  }

  private void balance() {
    Comparator<SimulatedWorker> byLoad = Comparator.comparing(member -> ownedBy(member).size());
    for (int i = logs.size() - 1; i >= 0; i--) {
      var log = logs.get(i);
      var least = members.stream().min(byLoad).orElseThrow();
      if (log.owner == null || ownedBy(log.owner).size() > ownedBy(least).size() + 1) {
        log.owner = least;
      }
    }
  }

  List<Log> ownedBy(SimulatedWorker worker) {
    return logs.stream().filter(log -> log.owner == worker).toList();
  }

  Map<Partition, Offsets> activity() {
    return logs.stream()
        .collect(
            Collectors.toMap(
                log -> log.partition, log -> new Offsets(log.committed, log.end, log.end)));
  }

  long committed() {
    return logs.stream().mapToLong(log -> log.committed).sum();
  }

  long end() {
    return logs.stream().mapToLong(log -> log.end).sum();
  }
}
