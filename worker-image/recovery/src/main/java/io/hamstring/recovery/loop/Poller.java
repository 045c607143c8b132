package io.hamstring.recovery.loop;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.recovery.context.ConsumerHolder;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.LoopMetrics;
import io.hamstring.recovery.context.RecoveryTracker;
import io.hamstring.recovery.lookup.LookupManager;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.StartOffsetResolver;
import io.hamstring.recovery.time.TimeManager;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Polls the consumer, or waits for events while that is not needed or not possible. Used by the
 * loop thread only.
 *
 * <p>While a partition is paused, the loop waits on its own event queue, because with the {@code
 * consumer} group protocol, a poll spins while the consumer holds records of a paused partition.
 */
final class Poller {

  static final Duration BUSY_POLL = Duration.ofMillis(10);

  private static final Duration WAIT_WITHOUT_CONSUMER = Duration.ofMillis(200);

  /**
   * After this time without a response, the worker checks the connection. It is longer than several
   * heartbeats with their retries.
   */
  private static final Duration MAX_SILENCE = Duration.ofSeconds(20);

  /**
   * After this time without a response, the worker reports a problem. It is longer than one
   * heartbeat interval.
   */
  private static final Duration REPORTED_SILENCE = Duration.ofSeconds(6);

  private final LoopContext context;
  private final RecoveryTracker recoveryTracker;
  private final ConsumerHolder consumerHolder;
  private final AssignedPartitions partitions;
  private final StartOffsetResolver startOffsets;
  private final LookupManager lookup;
  private final TimeManager time;
  private final LoopMetrics metrics;
  private final Supplier<Boolean> connectionCheck;
  private final BooleanSupplier isBusy;
  private final ReadAhead readAhead;

  private boolean checkingConnection;
  private long nextConnectionCheckAt;
  private long polledAt;

  /**
   * @param connectionCheck any request to the brokers; it runs on another thread
   * @param isBusy whether a stage call is running, or the next call has to wait for a commit
   */
  Poller(
      LoopContext context,
      RecoveryTracker recoveryTracker,
      ConsumerHolder consumerHolder,
      AssignedPartitions partitions,
      StartOffsetResolver startOffsets,
      LookupManager lookup,
      TimeManager time,
      LoopMetrics metrics,
      Supplier<Boolean> connectionCheck,
      BooleanSupplier isBusy) {
    this.context = context;
    this.recoveryTracker = recoveryTracker;
    this.consumerHolder = consumerHolder;
    this.partitions = partitions;
    this.startOffsets = startOffsets;
    this.lookup = lookup;
    this.time = time;
    this.metrics = metrics;
    this.connectionCheck = connectionCheck;
    this.isBusy = isBusy;
    this.readAhead = new ReadAhead(partitions, context.memoryBudget());
    this.nextConnectionCheckAt = context.nanos();
    this.polledAt = context.nanos();
  }

  void pollOrWait(Duration timeout) {
    var consumer = consumerHolder.consumer();
    if (consumer.isEmpty() || recoveryTracker.isFenced()) {
      metrics.pollingStopped();
      context.awaitEvent(WAIT_WITHOUT_CONSUMER).ifPresent(Runnable::run);
      return;
    }
    long untilPoll = nanosUntilPoll();
    if (untilPoll > 0) {
      context
          .awaitEvent(Duration.ofNanos(Math.min(timeout.toNanos(), untilPoll)))
          .ifPresent(Runnable::run);
      return;
    }
    polledAt = context.nanos();
    metrics.recordPoll(polledAt);
    try {
      if (recoveryTracker.isStable()) {
        checkConnectionIfSilent(consumer.get());
      }
      var pollResult = time.polled(poll(consumer.get(), timeout));
      readAhead.polled(pollResult);
      partitions.addRecords(pollResult, context.nanos());
      lookup.polled(pollResult);
      partitions.scheduler.noteLag(pollResult, consumer.get()::lag);
      partitions.addFetchFailures(pollResult.failures(), context.now(), context.nanos());
      startOffsets.polled(consumer.get(), pollResult);
    } catch (KafkaCallException failed) {
      // After a long pause of the process, the consumer reports here that it is no longer a group
      // member.
      metrics.recordPoll(context.nanos());
      recoveryTracker.fail(failed);
    }
  }

  private long nanosUntilPoll() {
    return recoveryTracker.isStable() && isBusy.getAsBoolean()
        ? polledAt + readAhead.pollIntervalNanos() - context.nanos()
        : 0;
  }

  /**
   * Whether the next stage call can start before the next poll, because enough records are already
   * queued. False if the last poll is not recent, for example after a process pause: a poll must
   * then confirm that the partitions are still assigned.
   */
  boolean canFollowNextCall() {
    return partitions.settings.isBlocking()
        && context.nanos() - polledAt < ReadAhead.TIME_PER_RESPONSE.toNanos()
        && readAhead.pollIntervalNanos() > 0;
  }

  /**
   * Returns a problem if no broker has responded for {@link #REPORTED_SILENCE}, or else any problem
   * that the consumer reports. Missing responses are reported long before this worker's connection
   * check completes, so that the operator can see early whether other workers are affected too.
   */
  Optional<WorkerProblem> problem() {
    return consumerHolder
        .consumer()
        .map(ConsumerClient::timeSinceLastResponse)
        .filter(silence -> silence.compareTo(REPORTED_SILENCE) > 0)
        .map(
            silence ->
                new WorkerProblem(
                    WorkerProblem.Kind.NO_BROKER_ANSWERS,
                    "no answer for " + silence.toSeconds() + " s",
                    context.now().minus(silence)))
        .or(() -> consumerHolder.consumer().flatMap(ConsumerClient::problem));
  }

  /**
   * Sends a test request from another thread if the consumer has had no response for {@link
   * #MAX_SILENCE}. Polls do not fail during an outage, so a worker that commits nothing would not
   * notice one. The missing responses alone prove nothing, because the consumer may be waiting for
   * a rebalance.
   */
  private void checkConnectionIfSilent(ConsumerClient consumerClient) {
    if (consumerClient.timeSinceLastResponse().compareTo(MAX_SILENCE) > 0
        && !checkingConnection
        && context.nanos() - nextConnectionCheckAt >= 0) {
      checkingConnection = true;
      context.request(connectionCheck, (_, failure) -> connectionChecked(failure));
    }
  }

  private void connectionChecked(KafkaCallException failure) {
    checkingConnection = false;
    nextConnectionCheckAt = context.nanos() + MAX_SILENCE.toNanos();
    if (failure != null
        && failure.kind() == FailureKind.TRANSPORT_LOST
        && recoveryTracker.isStable()) {
      recoveryTracker.fail(failure.kind(), "no broker answers: " + failure.getMessage());
    }
  }

  // Polls until records arrive, the timeout expires or an event is posted to the loop. A new event
  // wakes the consumer up. If an event is already queued, the poll does not wait.
  private PollResult poll(ConsumerClient consumerClient, Duration timeout) {
    if (partitions.all().stream().anyMatch(partitionState -> partitionState.input.isPaused())) {
      return pollWithoutWaiting(consumerClient, timeout);
    }
    context.onPost(consumerClient::wakeUp);
    try {
      return consumerClient.poll(context.hasEvents() ? Duration.ZERO : timeout);
    } finally {
      context.onPost(null);
    }
  }

  /**
   * Waits on the loop's event queue, and then polls with a zero timeout. While Kafka's consumer
   * (4.3, 4.4) holds records of a paused partition, a poll with a timeout spins until the timeout
   * expires, which uses a whole core.
   */
  private PollResult pollWithoutWaiting(ConsumerClient consumerClient, Duration timeout) {
    context
        .awaitEvent(timeout.compareTo(BUSY_POLL) < 0 ? timeout : BUSY_POLL)
        .ifPresent(Runnable::run);
    return consumerClient.poll(Duration.ZERO);
  }
}
