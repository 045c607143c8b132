package io.hamstring.recovery.simulation;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.recovery.client.ClientFactory;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.ProducerClient;
import io.hamstring.recovery.client.RebalanceListener;
import io.hamstring.recovery.simulation.SimulatedKafka.Faults;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** The connection of one worker to the simulated cluster. */
public final class SimulatedClientFactory implements ClientFactory {

  final SimulatedKafka kafka;
  final List<String> inputs;
  private Incarnation incarnation;
  private SimulatedConsumer input;
  private boolean cutOff;
  private long cutOffSince;
  private boolean stopped;
  private Faults faults;
  boolean polledWhilePaused;
  boolean joinedAgain;

  /** Whether changelogs are read from their current leaders, even if stale ones respond. */
  boolean knowsChangelogLeaders;

  /** If not, the worker is like an earlier release: it reads no copy, and writes none. */
  public boolean knowsChangelogIds = true;

  /** The longest time that a poll was allowed to wait. */
  public Duration longestPoll = Duration.ZERO;

  /** Whether the brokers always say that partitions are free for this worker. */
  public boolean hasReleasedPartitions;

  /** How often the consumer went back to records that it had fetched and that are not committed. */
  public int repeatedReads;

  /** The partitions of the orderly revocation that is running. */
  public Set<Partition> revoking = Set.of();

  /** Gets the partitions of each orderly revocation that has ended, and how long it took. */
  public BiConsumer<Set<Partition>, Duration> onRevoked = (partitions, took) -> {};

  /** Whether the metadata has changed since the offsets were last read. */
  public boolean hasNewMetadata;

  /** Whether Kafka's client never returns from the next send, so that only our limit ends it. */
  public boolean stallsNextSend;

  /** Divergent offsets that the consumer found before a seek, and that its next poll reports. */
  public final Map<Partition, Long> lateTruncations = new HashMap<>();

  /** Leader epochs that the next consumer has seen, as if in an earlier assignment. */
  public final Map<Partition, Integer> epochsOfNextConsumer = new HashMap<>();

  /** How many sends have not returned. */
  public int stalledSends;

  /** How long the running task has waited for responses. Its result arrives that much later. */
  public Duration taskTime = Duration.ZERO;

  /** How many requests for published times and high watermarks the worker has sent. */
  public int timeRequests;

  public boolean failsTimeRequests;

  boolean waitedForRecords;
  private String groupName = "group";

  SimulatedClientFactory(SimulatedKafka kafka, Incarnation incarnation, List<String> inputs) {
    this.kafka = kafka;
    this.incarnation = incarnation;
    this.inputs = inputs;
    this.faults = kafka.faults;
  }

  /** Lets the consumers join another group than the default one. */
  public void joinGroup(String name) {
    groupName = name;
  }

  SimulatedGroupCoordinator group() {
    return kafka.group(groupName);
  }

  /** The current incarnation of the worker. */
  public Incarnation incarnation() {
    return incarnation;
  }

  /** Ends all failures. */
  public void stopFaults() {
    faults = Faults.NONE;
    cutOff = false;
    stallsNextSend = false;
  }

  /** Disconnects the worker from all brokers, or connects it again. */
  public void cutOff(boolean now) {
    cutOff = now;
    cutOffSince = kafka.now();
  }

  boolean isCutOff() {
    return cutOff;
  }

  Duration silence() {
    return cutOff ? Duration.ofNanos(kafka.now() - cutOffSince) : Duration.ZERO;
  }

  /** Whether the process is paused or dead, so that it sends no heartbeats. */
  public void stopped(boolean now) {
    stopped = now;
  }

  /** The heartbeat of the consumer's background thread. */
  public void heartbeat() {
    if (input != null && !cutOff && !stopped) {
      input.heartbeat();
    }
  }

  /**
   * Whether a poll had to wait while partitions were paused. Kafka's consumer does not wait then
   * but runs a busy loop.
   */
  public boolean hasPolledWhilePaused() {
    return polledWhilePaused;
  }

  /** Whether the consumer has joined its group again since the last call. */
  public boolean hasJoinedAgain() {
    boolean joined = joinedAgain;
    joinedAgain = false;
    return joined;
  }

  /** Whether a poll since the last call had to wait for records. */
  public boolean hasWaitedForRecords() {
    boolean waited = waitedForRecords;
    waitedForRecords = false;
    return waited;
  }

  void closed(SimulatedConsumer closed) {
    if (input == closed) {
      input = null;
    }
  }

  @Override
  public ConsumerClient openConsumer(RebalanceListener listener) {
    var consumer = prepareConsumer();
    consumer.subscribe(listener);
    return consumer;
  }

  @Override
  public ConsumerClient prepareConsumer() {
    return new SimulatedConsumer(this);
  }

  void subscribed(SimulatedConsumer consumer) {
    call();
    for (long restart = 1; restart < incarnation.restart(); restart++) {
      kafka.transactions.init(incarnation.withRestart(restart).transactionalId());
      group().removeInstance(incarnation.withRestart(restart).instanceId());
    }
    group().removeInstance(incarnation.instanceId());
    if (inputs.stream().noneMatch(kafka.topics::has)) {
      throw new KafkaCallException(
          FailureKind.TOPIC_MISSING, "no input topic exists: " + String.join(", ", inputs), null);
    }
    input = consumer;
  }

  @Override
  public ProducerClient openProducer() {
    call();
    return new SimulatedProducer(this, kafka.transactions.init(incarnation.transactionalId()));
  }

  @Override
  public ChangelogReader changelogReader() {
    return new SimulatedChangelogReader(this);
  }

  @Override
  public Optional<Incarnation> renewIncarnation() {
    incarnation = incarnation.withRestart(incarnation.restart() + 1);
    return Optional.of(incarnation);
  }

  /** All workers of a simulation have the same assignor. */
  @Override
  public void offerAllAssignors() {}

  @Override
  public boolean topicExists(String topic) {
    call();
    return kafka.topics.has(topic);
  }

  @Override
  public List<WorkerProblem> writeProblems() {
    return kafka.writeQuota == 0
        ? List.of()
        : List.of(new WorkerProblem(WorkerProblem.Kind.THROTTLED, "quota", Instant.EPOCH));
  }

  void call() {
    kafka.runOtherActivity();
    if (cutOff || happens(faults.refusedConnection())) {
      throw new KafkaCallException(FailureKind.TRANSPORT_LOST, "no broker answers", null);
    }
    if (happens(faults.fencedProducer())) {
      kafka.transactions.init(incarnation.transactionalId());
    }
  }

  void takes(Duration time) {
    taskTime = taskTime.plus(time);
  }

  void awaitResponse(ResponseTimes.Request request) {
    takes(kafka.responseTimes.of(request));
  }

  boolean takeStalledSend() {
    boolean stalls = stallsNextSend;
    stallsNextSend = false;
    stalledSends += stalls ? 1 : 0;
    return stalls;
  }

  boolean losesCommitResponse() {
    return cutOff || happens(faults.lostCommitResponse());
  }

  boolean joinsAgain() {
    return hasReleasedPartitions || happens(faults.releasedPartitions());
  }

  private boolean happens(int oneIn) {
    return oneIn > 0 && kafka.random.nextInt(oneIn) == 0;
  }
}
