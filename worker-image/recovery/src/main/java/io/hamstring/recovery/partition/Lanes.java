package io.hamstring.recovery.partition;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * Tracks the calls for the records at the head of a partition's queue. A lane is the whole
 * partition, or one key with {@code parallelRecords}, and runs one call at a time in record order.
 * Used by the loop thread only.
 *
 * <p>When records must be reprocessed, all calls of the partition are dropped: their outcomes are
 * discarded. This keeps each key's records in order. After an outage, only one call runs at a time
 * until a call succeeds, so that the service does not get all waiting calls at once.
 */
final class Lanes {

  /**
   * The lower bound for {@link #maxFailing}. The worker rules out an outage only when another
   * record succeeds. With a lower limit, a few consecutive poison records would keep any other
   * record from starting.
   */
  private static final int MIN_FAILING_LIMIT = 16;

  private final RecordQueue queue;
  private final FailureHistory history;
  private final boolean byKey;

  /** No new record starts while this many calls are failing, as happens in an outage. */
  private final int maxFailing;

  private final ArrayDeque<Call> calls = new ArrayDeque<>();
  private final PriorityQueue<Call> ready =
      new PriorityQueue<>(Comparator.comparingLong(call -> call.number));
  private final PriorityQueue<Call> backingOff =
      new PriorityQueue<>((left, right) -> Long.signum(left.retryAt - right.retryAt));
  private final Map<String, Call> lastOfLane = new HashMap<>();

  /**
   * The failed calls that may indicate an outage, because their records are not known to be at
   * fault.
   */
  private final Set<Call> failing = new HashSet<>();

  private int records;
  private long outcomeBytes;
  private long lastStarted = -1;
  private long nextNumber;

  /** The number of running calls, including dropped ones. */
  private int running;

  private int dropped;
  private boolean isProbing;

  Lanes(RecordQueue queue, FailureHistory history, PartitionSettings settings) {
    this.history = history;
    this.queue = queue;
    this.byKey = settings.hasKeyLanes();
    this.maxFailing = Math.max(MIN_FAILING_LIMIT, settings.threads());
  }

  boolean isEmpty() {
    return calls.isEmpty();
  }

  /** How many records of the queue belong to calls. */
  int records() {
    return records;
  }

  /** How many calls have not returned, including dropped calls. */
  int running() {
    return running;
  }

  /** The memory used by outcomes that are waiting for earlier records. */
  long outcomeBytes() {
    return outcomeBytes;
  }

  boolean isFirst(Call call) {
    return calls.peekFirst() == call;
  }

  /** Whether a record after this call has a result. */
  boolean hasResultBehind(Call call) {
    return calls.stream().anyMatch(other -> other.number > call.number && other.hasResult());
  }

  boolean hasDroppedCalls() {
    return dropped > 0;
  }

  boolean isProbing() {
    return isProbing;
  }

  /**
   * The number of calls from the head of the queue up to and including the last one that has
   * started.
   */
  int upToLastStarted() {
    return calls.isEmpty() ? 0 : (int) Math.max(0, lastStarted - calls.getFirst().number + 1);
  }

  /** Whether a call that has not started precedes one that has. */
  boolean hasGaps() {
    return calls.stream()
        .takeWhile(call -> call.number < lastStarted)
        .anyMatch(call -> call.status == Call.Status.WAITING);
  }

  /**
   * The oldest call that can start now, or null.
   *
   * @param reach only this many calls from the head of the queue can start
   * @param size the maximum number of records in a new call
   * @param end new calls get only records before this offset
   */
  Call next(Partition partition, int reach, int size, long end, long now) {
    while (!backingOff.isEmpty() && now - backingOff.peek().retryAt >= 0) {
      makeReady(backingOff.poll());
    }
    while (ready.isEmpty()
        && calls.size() < reach
        && records < queue.size()
        && queue.get(records).offset() < end
        && failing.size() < maxFailing) {
      add(partition, queue.look(records, size, end));
    }
    var oldest = ready.peek();
    return oldest != null && oldest.number - calls.getFirst().number < reach ? oldest : null;
  }

  /**
   * A call without records, in front of all others. No call may be running. One that is waiting is
   * dropped, and its records get a new call later.
   */
  Call withoutRecords(Partition partition) {
    dropAll();
    add(partition, List.of());
    return ready.peek();
  }

  private void add(Partition partition, List<InputRecord> next) {
    var key = byKey ? next.getFirst().key() : null;
    var call =
        new Call(
            partition,
            next,
            nextNumber++,
            key == null ? null : new String(key, StandardCharsets.ISO_8859_1));
    calls.addLast(call);
    records += next.size();
    var previous = call.key == null ? null : lastOfLane.put(call.key, call);
    if (previous == null) {
      ready.add(call);
    } else {
      previous.nextOfLane = call;
    }
  }

  /** Starts the call that {@link #next} has returned. */
  void started(Call call, boolean isProbe, long now) {
    ready.remove();
    call.status = Call.Status.RUNNING;
    call.startedAt = now;
    call.isProbe = isProbe;
    isProbing |= isProbe;
    lastStarted = Math.max(lastStarted, call.number);
    running++;
  }

  void returned(Call call) {
    running--;
    dropped -= call.isDropped ? 1 : 0;
    isProbing &= !call.isProbe;
  }

  /** Lets a call start again as soon as its partition allows it. */
  void makeReady(Call call) {
    call.status = Call.Status.WAITING;
    ready.add(call);
  }

  /** Schedules a failed call for a retry after its record's backoff. */
  void retry(Call call, long now) {
    failing.add(call);
    call.status = Call.Status.BACKING_OFF;
    call.retryAt = history.nextAttemptAt(call.firstRecord(), now);
    backingOff.add(call);
  }

  /**
   * Stores the outcome of a call until all earlier calls have finished.
   *
   * @param bytes the memory used by the outcome
   */
  void finish(Call call, CallOutcome outcome, long bytes) {
    call.status = Call.Status.FINISHED;
    call.outcome = outcome;
    call.outcomeBytes = bytes;
    outcomeBytes += bytes;
    // A failed call other than the first reaches this method only if its record is known to be at
    // fault, so it does not count as a sign of an outage.
    if (call.hasResult() || !isFirst(call)) {
      failing.remove(call);
    } else {
      failing.add(call);
    }
    if (!call.holdsLane()) {
      freeLane(call);
    }
  }

  private void freeLane(Call call) {
    if (call.nextOfLane != null) {
      ready.add(call.nextOfLane);
      call.nextOfLane = null;
    } else if (call.key != null) {
      lastOfLane.remove(call.key, call);
    }
  }

  boolean startsFinished() {
    return !calls.isEmpty() && calls.getFirst().status == Call.Status.FINISHED;
  }

  /**
   * Returns the finished calls at the head of the queue: up to {@code limit} consecutive calls that
   * have a result. If the first call has failed, returns only that call. Empty if the first call
   * has not finished.
   */
  List<Call> finished(int limit) {
    var finished = new ArrayList<Call>();
    for (var call : calls) {
      if (finished.size() == limit || !call.hasResult()) {
        break;
      }
      finished.add(call);
    }
    return finished.isEmpty() && startsFinished() ? List.of(calls.getFirst()) : finished;
  }

  /**
   * Removes the first {@code count} calls, which have finished. Any of their records that remain
   * queued get new calls.
   */
  void removeFirst(int count) {
    for (int i = 0; i < count; i++) {
      var call = calls.removeFirst();
      if (call.holdsLane()) {
        freeLane(call);
      }
      records -= call.records.size();
      outcomeBytes -= call.outcomeBytes;
      failing.remove(call);
    }
    var first = calls.peekFirst();
    // The new first record may have failed in an outage that has since ended, so retry it
    // immediately.
    if (first != null
        && history.of(first.firstRecord()).filter(FailingRecord::isBeyondAttempts).isPresent()
        && backingOff.remove(first)) {
      makeReady(first);
    }
  }

  /** Discards the outcome of the first call, which has failed and is tried again. */
  void repeatFirst(long now) {
    var first = calls.getFirst();
    outcomeBytes -= first.outcomeBytes;
    first.outcomeBytes = 0;
    retry(first, now);
  }

  void askToStop() {
    for (var call : calls) {
      if (call.status == Call.Status.RUNNING) {
        call.askToStop();
      }
    }
  }

  /**
   * Discards all calls and their outcomes, and asks the running calls to stop. Calls for later
   * records are discarded too, so that each lane is reprocessed in order.
   */
  void dropAll() {
    askToStop();
    calls.forEach(call -> call.isDropped = true);
    calls.clear();
    ready.clear();
    backingOff.clear();
    lastOfLane.clear();
    failing.clear();
    records = 0;
    outcomeBytes = 0;
    dropped = running;
  }

  /** Takes over the calls that still run from an earlier assignment of the partition. */
  void inherit(Lanes earlier) {
    running = earlier.running;
    dropped = earlier.running;
  }
}
