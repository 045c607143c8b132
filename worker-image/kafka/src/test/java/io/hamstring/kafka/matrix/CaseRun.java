package io.hamstring.kafka.matrix;

import static io.hamstring.kafka.TwoBrokers.LEAVES;
import static io.hamstring.kafka.TwoBrokers.STAYS;
import static io.hamstring.kafka.TwoBrokers.groupOn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.kafka.OutputAudit;
import io.hamstring.kafka.RecordFeed;
import io.hamstring.kafka.matrix.MatrixCase.Client;
import io.hamstring.kafka.matrix.MatrixCase.Fault;
import io.hamstring.kafka.matrix.MatrixCase.Release;
import io.hamstring.kafka.matrix.MatrixCase.Setup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;

/** Feeds one program, lets its fault happen, and checks each record. */
final class CaseRun {
  private static final Duration PATIENCE = Duration.ofSeconds(100);
  private static final Duration CUT = Duration.ofSeconds(45);

  private final MatrixCase tested;
  private final MatrixBrokers brokers;
  private final FaultyNetwork network;
  private final Phaser outage;
  private final Semaphore endOfCase = new Semaphore(0);

  /**
   * @param outage its first phase ends when a broker has left, and the second when it is back
   */
  CaseRun(MatrixCase tested, MatrixBrokers brokers, Phaser outage) {
    this.tested = tested;
    this.brokers = brokers;
    this.outage = outage;
    this.network = new FaultyNetwork(tested.setup(), brokers.two.kafka);
  }

  void run(Map<String, String> timeouts, Path folder, Executor threads) throws Exception {
    var two = brokers.two;
    var group = groupOn(tested.toString(), STAYS);
    var in = two.createTopicOn(tested + "-in", STAYS);
    var out = two.createTopicOn(tested + "-out", LEAVES);
    var client = new HashMap<>(timeouts);
    if (tested.setup() == Setup.SECURED) {
      client.putAll(brokers.admit(group, in, out));
    }
    if (!Fault.OF_REQUESTS.contains(tested.fault())) {
      client.put("interceptor.classes", FaultyInterceptor.class.getName());
    }
    if (tested.fault() == Fault.FEWER_PARTITIONS) {
      // The key of the records then belongs to the last one.
      two.kafka.addPartitions(out, 3);
    }
    if (tested.fault().losesLeader()) {
      client.put("transaction.timeout.ms", "600000");
      client.put("delivery.timeout.ms", "20000");
    }
    var audit = OutputAudit.of(two.servers(), out, 1);
    try (audit;
        var relay = brokers.relay(tested.setup(), network, threads);
        var foreign =
            tested.setup() == Setup.FOREIGN_TRANSACTION
                ? two.kafka.beginTransaction(out, 0, "foreign")
                : null;
        var feed = RecordFeed.into(two.servers(), in, 1, Duration.ofSeconds(1))) {
      var settings = new Program.Settings(relay.bootstrapServers(), group, in, out, client, folder);
      try (var program = ClientLoader.start(tested.client(), settings)) {
        awaitReport(program, "the first records", report -> report.counters().recordsIn() > 0);
        suffer(program, feed, out);
        long before = program.report().counters().recordsIn();
        awaitReport(
            program, "a commit after the fault", report -> report.counters().recordsIn() > before);
        feed.stop();
        if (foreign != null) {
          foreign.commitTransaction();
        }
        awaitReport(program, "all outputs", report -> audit.lost(feed.acknowledged()) == 0);
      }
    } finally {
      endOfCase.release();
    }
    assertThat(audit.duplicated()).as("doubled records").isZero();
    assertThat(audit.outOfOrder()).as("records out of order").isZero();
    assertOwnRequests();
  }

  private void suffer(Program program, RecordFeed feed, String out) throws Exception {
    switch (tested.fault()) {
      case FEWER_PARTITIONS -> {
        feed.pauseWhile(() -> recreateWithOnePartition(program, feed, out));
        // Newer transactions do not register their partitions, so any timeout may be first.
        awaitRecovery(program, tested.release() == Release.KAFKA_3_9 ? "fewer partitions" : "");
      }
      case DEAD_SENDER -> {
        program.atNextAcknowledgement(CaseRun::missClass);
        awaitRecovery(program, "NoClassDefFoundError: org/example/Tracer");
      }
      case BLOCKED_SENDER -> {
        program.atNextAcknowledgement(endOfCase::acquireUninterruptibly);
        awaitRecovery(program, "an interceptor blocks");
      }
      default -> loseRequests(program, out);
    }
  }

  private void recreateWithOnePartition(Program program, RecordFeed feed, String out) {
    int written = feed.drain().size();
    awaitReport(program, "the old outputs", report -> report.counters().recordsIn() == written);
    brokers.two.kafka.recreateTopic(out, 1);
  }

  private static void missClass() {
    throw new NoClassDefFoundError("org/example/Tracer");
  }

  private static void awaitRecovery(Program program, String cause) {
    awaitReport(
        program,
        "a recovery from " + cause,
        report ->
            report.live()
                && report.recoveries().stream().anyMatch(one -> one.detail().contains(cause)));
  }

  private void loseRequests(Program program, String out) throws Exception {
    long aborts = program.report().counters().aborts();
    network.begin(tested.fault());
    if (tested.fault() == Fault.LOST_MARKER_OF_DEAD_SENDER) {
      program.atNextAcknowledgement(CaseRun::missClass);
    }
    awaitReport(program, "the fault", report -> network.hasHit());
    if (tested.fault() == Fault.CUT) {
      waitFor("a program that stays live").during(CUT).until(() -> program.report().live());
    } else {
      awaitReport(program, "a failed transaction", report -> report.counters().aborts() > aborts);
    }
    if (tested.fault().losesLeader()) {
      abortWithoutLeader(program, out);
    }
    network.repair();
  }

  private void abortWithoutLeader(Program program, String out) throws Exception {
    outage.arriveAndAwaitAdvance();
    assertThat(state()).isEqualTo(TransactionState.ONGOING);
    network.leaderHasLeft();
    if (tested.client() == Client.FUTURE) {
      // It would wait for the transaction's timeout.
      brokers.two.kafka.fenceProducer(network.transactionalId());
    }
    // This also shows which releases have the fault.
    var expected =
        tested.canLoseMarkers()
            ? Set.of(TransactionState.COMPLETE_ABORT, TransactionState.EMPTY)
            : Set.of(TransactionState.PREPARE_ABORT);
    waitFor("the abort").until(this::state, expected::contains);
    network.repair();
    outage.arriveAndAwaitAdvance();
    if (tested.client() == Client.FUTURE || tested.setup().lacksDescribe()) {
      followTheRunbook(program, new TopicPartition(out, 0));
    }
  }

  private void followTheRunbook(Program program, TopicPartition out) throws Exception {
    var cause =
        tested.client() == Client.FUTURE ? "use kafka-clients 4.1" : "whether it was committed";
    awaitReport(
        program,
        "the remedy",
        report ->
            report
                .diagnostics()
                .problem(WorkerProblem.Kind.TRANSACTION_NOT_ENDED)
                .filter(problem -> problem.detail().contains(cause))
                .isPresent());
    var admin = brokers.two.admin;
    for (var open :
        admin.describeProducers(List.of(out)).partitionResult(out).get().activeProducers()) {
      admin
          .abortTransaction(
              new AbortTransactionSpec(
                  out,
                  open.producerId(),
                  (short) open.producerEpoch(),
                  open.coordinatorEpoch().orElse(0)))
          .all()
          .get();
    }
  }

  private TransactionState state() throws ExecutionException, InterruptedException {
    var id = network.transactionalId();
    return brokers.two.admin.describeTransactions(List.of(id)).description(id).get().state();
  }

  private void assertOwnRequests() {
    if (!tested.fault().losesLeader()) {
      assertThat(network.ownRequests).as("no leader was away").doesNotContain(ApiKeys.END_TXN);
      if (!tested.canLoseMarkers()) {
        assertThat(network.ownRequests).isEmpty();
      }
    } else if (tested.canLoseMarkers()
        && tested.client() != Client.FUTURE
        && !tested.setup().lacksDescribe()) {
      assertThat(network.ownRequests).contains(ApiKeys.END_TXN);
    }
  }

  private static void awaitReport(Program program, String what, Predicate<WorkerReport> condition) {
    try {
      waitFor(what).until(() -> condition.test(program.report()));
    } catch (ConditionTimeoutException late) {
      throw new AssertionError(
          "waited in vain for " + what + ": " + program.report().recovery(), late);
    }
  }

  private static ConditionFactory waitFor(String what) {
    return await(what).atMost(PATIENCE).pollInSameThread().dontCatchUncaughtExceptions();
  }
}
