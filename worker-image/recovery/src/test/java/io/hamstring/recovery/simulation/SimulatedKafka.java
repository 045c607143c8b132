package io.hamstring.recovery.simulation;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.records.SourceRecordIds;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A Kafka cluster in memory whose consumer groups read different topics. It has only the behaviour
 * that matters to a worker, which the conformance tests compare with real brokers. Everything
 * depends on the seed. Time is simulated; other workers may act during a call.
 */
public final class SimulatedKafka {

  public static final String CLUSTER = "simulated-cluster";

  private String clusterId = CLUSTER;

  boolean describesTopics = true;

  /** The input topic of {@link #checked}. */
  public static final String TOPIC = "in";

  /** The output topic of {@link #checked}. */
  public static final String OUT = "out";

  /** The dead-letter topic of {@link #checked}. */
  public static final String DEAD_LETTERS = "dead";

  /** The topics that no producer may write. */
  public final Set<String> deniedTopics = new HashSet<>();

  /** The group's session timeout under both protocols. */
  static final Duration SESSION = Duration.ofSeconds(45);

  public final StaleLeaders staleLeaders = new StaleLeaders(this);
  public final ResponseTimes responseTimes = new ResponseTimes();
  public final StaleCoordinator staleCoordinator = new StaleCoordinator(this);

  final Random random;
  final SimulatedTopics topics = new SimulatedTopics();
  private final Map<String, SimulatedGroupCoordinator> groups = new TreeMap<>();
  private final RebalanceProtocol rebalanceProtocol;
  final SimulatedTransactionCoordinator transactions;
  final Faults faults;
  private final CommitInvariants commitInvariants;
  private final List<Runnable> delayedArrivals = new ArrayList<>();
  private Duration transactionTimeout = Duration.ofSeconds(30);
  private Predicate<OutputRecord> rejectedOutputs = record -> !topics.accepts(record);
  private Runnable otherActivity = () -> {};
  int maxFetchRecords = 20;
  int pauses;
  long writeQuota;
  Duration commitLatency = Duration.ZERO;
  int changelogReads;
  long changelogRecordsRead;
  int changelogRecordsPerTurn = Integer.MAX_VALUE;
  private long now;
  private Supplier<CommitFault> beforeNextCommit;
  private boolean abortsHangingTransactions;

  private SimulatedKafka(
      Random random,
      RebalanceProtocol rebalanceProtocol,
      CommitInvariants commitInvariants,
      Faults faults) {
    this.commitInvariants = commitInvariants;
    this.random = random;
    this.faults = faults;
    this.rebalanceProtocol = rebalanceProtocol;
    this.transactions = new SimulatedTransactionCoordinator(commitInvariants, topics);
  }

  SimulatedGroupCoordinator group(String name) {
    return groups.computeIfAbsent(
        name, _ -> new SimulatedGroupCoordinator(rebalanceProtocol, topics));
  }

  /** Sets the maximum number of records per partition and poll; the default is 20. */
  public void maxFetchRecords(int most) {
    maxFetchRecords = most;
  }

  /** How often partitions were paused. */
  public int pauses() {
    return pauses;
  }

  /** A cluster without topics, random failures and checks. */
  public static SimulatedKafka empty(long seed, RebalanceProtocol rebalanceProtocol) {
    return new SimulatedKafka(
        new Random(seed), rebalanceProtocol, CommitInvariants.NONE, Faults.NONE);
  }

  /** A cluster without topics and checks, but with random failures. */
  public static SimulatedKafka faulty(
      long seed, RebalanceProtocol rebalanceProtocol, Faults faults) {
    return new SimulatedKafka(new Random(seed), rebalanceProtocol, CommitInvariants.NONE, faults);
  }

  /** A cluster with an input, an output and a dead-letter topic. Every commit is checked. */
  public static SimulatedKafka checked(
      long seed, RebalanceProtocol rebalanceProtocol, int partitionCount, Faults faults) {
    var kafka =
        new SimulatedKafka(new Random(seed), rebalanceProtocol, new CommitInvariants(), faults);
    kafka.topics.create(TOPIC, partitionCount, Integer.MAX_VALUE);
    kafka.topics.create(OUT, 1, Integer.MAX_VALUE);
    kafka.topics.create(DEAD_LETTERS, 1, Integer.MAX_VALUE);
    return kafka;
  }

  /**
   * Random failures. Each happens once in so many calls; 0 means never.
   *
   * @param refusedConnection no broker can be reached
   * @param lostCommitResponse a commit is not answered
   * @param fencedProducer another client uses the transactional ID
   * @param releasedPartitions a member joins again because other members have released partitions
   */
  public record Faults(
      int refusedConnection, int lostCommitResponse, int fencedProducer, int releasedPartitions) {

    public static final Faults NONE = new Faults(0, 0, 0, 0);
  }

  /** What happens to a commit request. */
  public enum CommitFault {
    ANSWER_IS_LOST,
    REQUEST_IS_LATE,
    REQUEST_IS_LOST,
    NONE
  }

  /** Runs an action when the records of the next transaction have been sent. */
  public void beforeNextCommit(Supplier<CommitFault> action) {
    beforeNextCommit = action;
  }

  CommitFault takeCommitFault() {
    var action = beforeNextCommit;
    beforeNextCommit = null;
    return action == null ? CommitFault.NONE : action.get();
  }

  public SimulatedConnections connections() {
    return transactions.logs.connections;
  }

  public SimulatedReleases releases() {
    return transactions.releases;
  }

  /** Takes the leader from a partition that workers write to, or gives it back. */
  public void setLeader(Partition partition, boolean isPresent) {
    transactions.logs.leaderChanged(partition);
    if (isPresent) {
      transactions.logs.withoutLeader.remove(partition);
    } else {
      transactions.logs.withoutLeader.add(partition);
    }
  }

  /**
   * Loses one of so many abort markers, and checks that no later marker commits their records. Once
   * a minute, a person aborts what still hangs.
   */
  public void loseAbortMarkers(int oneIn, Random chance) {
    transactions.logs.losesAbortMarker = () -> chance.nextInt(oneIn) == 0;
    transactions.logs.checksMarkers = true;
    abortsHangingTransactions = true;
  }

  /** Whether a completed transaction has no marker in the partition. */
  public boolean hasHangingTransaction(Partition partition) {
    return transactions.logs.hasHangingTransaction(partition);
  }

  /** Aborts what aborted transactions have left open, as the runbook says. */
  public void abortHangingTransactions() {
    transactions.logs.abortHangingTransactions();
  }

  /** Another producer writes to an output and leaves its transaction open until it is fenced. */
  public void beginOutput(String transactionalId, Partition partition) {
    transactions.begin(transactionalId, transactions.init(transactionalId), now);
    transactions.logs.append(transactionalId, partition, Set.of(), () -> {});
  }

  /** Sets what other workers do while a call waits for an answer. */
  public void whileWaiting(Runnable task) {
    otherActivity = task;
  }

  void runOtherActivity() {
    otherActivity.run();
  }

  /** Adds a check for each committed output record. */
  public void checkOutputs(Consumer<OutputRecord> check) {
    commitInvariants.alsoCheck(check);
  }

  /** Lets an offset be committed without an output. */
  public void expectNoOutput(Partition partition, long offset) {
    commitInvariants.addGap(id(partition, offset));
  }

  /** Appends an offset without a record, as the marker of a transaction does. */
  public void writeGap(Partition partition) {
    topics.log(partition).appendGap();
  }

  /** Moves the committed offset back, so that its records have to be processed once more. */
  public void rewind(Partition partition, CommittedOffset offset) {
    commitInvariants.rewound(partition, offset.position().offset(), committed(partition));
    setOffset(partition, offset);
  }

  /** Rejects matching output records. */
  public void rejectOutputs(Predicate<OutputRecord> outputs) {
    rejectedOutputs = outputs;
  }

  boolean rejects(OutputRecord record) {
    return rejectedOutputs.test(record);
  }

  /** Limits the bytes per second of each producer. A delivery times out after 20 seconds. */
  public void writeQuota(long bytesPerSecond) {
    writeQuota = bytesPerSecond;
  }

  /** Deletes the offsets that are older than the retention, as brokers do in an empty group. */
  public void expireOffsets(Duration retention) {
    transactions.expireOffsets(now - retention.toNanos());
  }

  /** Makes each commit take this long, whatever its size. */
  public void commitLatency(Duration latency) {
    commitLatency = latency;
  }

  /** Sets the transaction timeout. */
  public void transactionTimeout(Duration timeout) {
    transactionTimeout = timeout;
  }

  public Random random() {
    return random;
  }

  /** Simulated time in nanoseconds. */
  public long now() {
    return now;
  }

  /** Lets time pass, so that sessions and transactions can time out. */
  public void advanceTime(Duration time) {
    long minute = Duration.ofNanos(now).toMinutes();
    now += time.toNanos();
    if (abortsHangingTransactions && Duration.ofNanos(now).toMinutes() > minute) {
      transactions.logs.abortHangingTransactions();
    }
    if (!delayedArrivals.isEmpty() && random.nextInt(20) == 0) {
      delayedArrivals.remove(random.nextInt(delayedArrivals.size())).run();
    }
    groups.values().forEach(group -> group.expire(now, SESSION.toNanos()));
    transactions.expire(now, transactionTimeout.toNanos());
  }

  /** Delivers a request later, or never. */
  void arriveLater(Runnable arrival) {
    delayedArrivals.add(arrival);
  }

  public void create(String topic, int partitions, int maxRecordBytes) {
    topics.create(topic, partitions, maxRecordBytes);
  }

  /** Creates a topic whose consumers can read what the workers write to it. */
  public void createReadable(String topic, int partitions) {
    create(topic, partitions, Integer.MAX_VALUE);
    transactions.readable.topics.add(topic);
  }

  /** The partition of a key in a topic of {@link #createReadable}. */
  public static int partitionOf(byte[] key, int partitions) {
    return ReadableOutputs.partitionOf(key, partitions);
  }

  /** What a {@code read_committed} consumer can read in a partition. */
  public List<InputRecord> committedRecords(Partition partition) {
    var log = topics.log(partition);
    return log.read(log.range().start(), log.range().end());
  }

  public Set<Partition> partitions(List<String> names) {
    return topics.partitions(names);
  }

  /** Increases the number of partitions of a topic. */
  public void addPartitions(String topic, int partitions) {
    addPartitionsUnnoticed(topic, partitions);
    groups.values().forEach(SimulatedGroupCoordinator::rebalance);
  }

  /** Adds partitions without a rebalance, as until the consumers refresh their metadata. */
  public void addPartitionsUnnoticed(String topic, int partitions) {
    topics.grow(topic, partitions);
  }

  /** Deletes a topic with its committed offsets and creates it again. */
  public void recreateTopic(String topic) {
    int partitions = topics.partitions(Set.of(topic)).size();
    topics.create(topic, partitions, Integer.MAX_VALUE);
    transactions.committed().keySet().removeIf(partition -> partition.topic().equals(topic));
  }

  /** Puts another cluster at the same address, with an empty topic and no offsets for it. */
  public void replaceCluster(String topic) {
    clusterId = "other-" + clusterId;
    recreateTopic(topic);
  }

  String clusterId() {
    return clusterId;
  }

  public void writeBytes(Partition partition, byte[] value) {
    topics.log(partition).append(value);
  }

  public void writeTombstone(Partition partition) {
    topics.log(partition).append(null);
  }

  public void delete(String topic) {
    topics.delete(topic);
    transactions.changelogs.keySet().removeIf(partition -> partition.topic().equals(topic));
  }

  public void write(Partition partition, List<String> values) {
    values.forEach(value -> topics.log(partition).append(value.getBytes(StandardCharsets.UTF_8)));
  }

  public void write(
      Partition partition, long timestamp, byte[] key, byte[] value, List<RecordHeader> headers) {
    topics.log(partition).append(timestamp, key, value, headers);
  }

  /** Appends records in an open transaction and returns its ID. */
  public long beginWrite(Partition partition, List<String> values) {
    return topics
        .log(partition)
        .begin(values.stream().map(value -> value.getBytes(StandardCharsets.UTF_8)).toList());
  }

  /** Ends such a transaction. */
  public void endWrite(Partition partition, long transaction, boolean committed) {
    topics.log(partition).end(transaction, committed);
  }

  /** Deletes all records before {@code offset}, as retention does. */
  public void deleteRecordsBefore(Partition partition, long offset) {
    topics.log(partition).deleteBelow(offset);
  }

  /** Whether the brokers know the topics when they are asked to describe them. */
  public void describesTopics(boolean newValue) {
    describesTopics = newValue;
  }

  /** Makes the records from {@code offset} to {@code endOffset} unreadable. */
  public void corrupt(Partition partition, long offset, long endOffset) {
    topics.log(partition).corrupt(offset, endOffset);
  }

  /** Deletes all records from {@code offset} on and keeps the leader epoch, as a restore can. */
  public void truncate(Partition partition, long offset) {
    topics.log(partition).truncate(offset);
  }

  /** Restores a snapshot that ends at {@code offset}, including its leader epoch. */
  public void restore(Partition partition, long offset) {
    topics.log(partition).restore(offset);
  }

  /** Gives an input partition a new leader that has all records. */
  public void electLeader(Partition partition) {
    topics.log(partition).electLeader();
  }

  /**
   * Gives it a leader that lacks the records from {@code offset} on, which the group has passed.
   */
  public void electUncleanLeader(Partition partition, long offset) {
    commitInvariants.truncated(partition, offset, offset(partition).orElseThrow().position());
    truncate(partition, offset);
    electLeader(partition);
  }

  /** Whether no worker has committed a position since an unclean election. Only if checked. */
  public boolean hasOutdatedOffset() {
    return commitInvariants.hasOutdatedOffset();
  }

  /** Removes a static member from the group. */
  public void removeStaticMember(String instanceId) {
    groups.values().forEach(group -> group.removeInstance(instanceId));
  }

  /** Starts another producer with the same transactional ID. */
  public void fenceProducer(String transactionalId) {
    transactions.init(transactionalId);
  }

  /** Sets the committed offset of the group. */
  public void setOffset(Partition partition, long offset) {
    setOffset(partition, new CommittedOffset(Position.at(offset), ""));
  }

  /** A dead worker left a transaction open that commits this partition's offset. */
  public void beginOffsetCommit(Partition partition) {
    int epoch = transactions.init("dead-worker");
    transactions.begin("dead-worker", epoch, now());
    transactions.offsets(
        "dead-worker", epoch, Map.of(partition, new CommittedOffset(Position.at(0), "")));
  }

  /** Sets the committed offset and its metadata. */
  public void setOffset(Partition partition, CommittedOffset offset) {
    transactions.committed().put(partition, offset);
  }

  /** The committed records of a topic, in order. */
  public List<OutputRecord> outputs(String topic) {
    return transactions.outputs().stream().filter(each -> each.topic().equals(topic)).toList();
  }

  /** The committed records of a changelog's partition, in order. */
  public List<OutputRecord> changelog(Partition partition) {
    return changelogPartition(partition).records();
  }

  public SimulatedChangelog changelogPartition(Partition partition) {
    return transactions.changelog(partition);
  }

  /** Deletes the records of a changelog from {@code offset} on. */
  public void truncateChangelog(Partition partition, long offset) {
    changelogPartition(partition).truncate(offset);
    transactions.logs.truncate(partition, offset);
  }

  /** Limits what one turn reads of a changelog, as a quota does. With 0, nothing arrives. */
  public void changelogRecordsPerTurn(int records) {
    changelogRecordsPerTurn = records;
  }

  /** How many records of changelogs were read. */
  public long changelogRecordsRead() {
    return changelogRecordsRead;
  }

  /** How often a partition of a changelog was read. */
  public int changelogReads() {
    return changelogReads;
  }

  /** The committed offset of the group, if there is one. */
  public Optional<CommittedOffset> offset(Partition partition) {
    return Optional.ofNullable(transactions.committed().get(partition));
  }

  /** The committed offset, 0 if there is none. */
  public long committed(Partition partition) {
    return offset(partition).map(committedOffset -> committedOffset.position().offset()).orElse(0L);
  }

  /** The number of offsets that are not committed. */
  public long lag() {
    return inputs().stream()
        .mapToLong(partition -> topics.log(partition).range().end() - committed(partition))
        .sum();
  }

  private Collection<Partition> inputs() {
    return topics.partitions(Set.of(TOPIC));
  }

  static String id(Partition partition, long offset) {
    return SourceRecordIds.recordId(partition.topic(), partition.number(), offset);
  }

  /** The connection of one worker to this cluster. */
  public SimulatedClientFactory client(Incarnation incarnation, List<String> inputs) {
    return new SimulatedClientFactory(this, incarnation, inputs);
  }
}
