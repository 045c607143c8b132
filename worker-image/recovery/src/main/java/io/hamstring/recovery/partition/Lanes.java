package io.hamstring.recovery.partition;

import io.hamstring.stage.InputRecord;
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
 * The calls for the first records of a partition's queue. A lane has one call at a time, in the
 * order of the records. The lane is the whole partition, or with parallel records the key. Used by
 * the loop thread only.
 *
 * <p>If a partition goes back, all its calls are dropped, because each key must see its later
 * records again after the repeated ones. After an outage there is one call at a time until one
 * succeeds, so that the service does not get all waiting calls at once.
 */
final class Lanes {

  /** With fewer, a few poison records in a row would keep others from proving the service. */
  private static final int MIN_FAILING_LIMIT = 16;

  private final RecordQueue queue;
  private final FailureHistory history;
  private final boolean byKey;

  /** No new record starts while this many fail, as they do in an outage. */
  private final int maxFailing;

  private final ArrayDeque<Call> calls = new ArrayDeque<>();
  private final PriorityQueue<Call> ready =
      new PriorityQueue<>(Comparator.comparingLong(call -> call.number));
  private final PriorityQueue<Call> backingOff =
      new PriorityQueue<>((one, other) -> Long.signum(one.retryAt - other.retryAt));
  private final Map<String, Call> lastOfLane = new HashMap<>();

  /** The calls that fail as in an outage: they have no result, and are not known to be at fault. */
  private final Set<Call> failing = new HashSet<>();

  private int records;
  private long outcomeBytes;
  private long lastStarted = -1;
  private long nextNumber;

  /** Includes the dropped calls. */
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

  /** How many calls have not returned, including those whose records were taken back. */
  int running() {
    return running;
  }

  /** The memory of outcomes that wait for earlier records. */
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

  /** How many calls there are up to the last one that has started. */
  int upToLastStarted() {
    return calls.isEmpty() ? 0 : (int) Math.max(0, lastStarted - calls.getFirst().number + 1);
  }

  /** Whether a call waits in front of one that has started. */
  boolean hasGaps() {
    return calls.stream()
        .takeWhile(call -> call.number < lastStarted)
        .anyMatch(call -> call.status == Call.Status.WAITING);
  }

  /**
   * The oldest call that can start now, or null.
   *
   * @param reach only this many calls from the front may start
   * @param size the most records of a new call
   * @param end new calls get only records before this offset
   */
  Call next(int reach, int size, long end, long now) {
    while (!backingOff.isEmpty() && now - backingOff.peek().retryAt >= 0) {
      makeReady(backingOff.poll());
    }
    while (ready.isEmpty()
        && calls.size() < reach
        && records < queue.size()
        && queue.get(records).offset() < end
        && failing.size() < maxFailing) {
      add(queue.look(records, size, end));
    }
    var oldest = ready.peek();
    return oldest != null && oldest.number - calls.getFirst().number < reach ? oldest : null;
  }

  private void add(List<InputRecord> next) {
    var key = byKey ? next.get(0).key() : null;
    var call =
        new Call(
            next, nextNumber++, key == null ? null : new String(key, StandardCharsets.ISO_8859_1));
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

  /** Tries a call that has failed again after the delay of its record. */
  void retry(Call call, long now) {
    failing.add(call);
    call.status = Call.Status.BACKING_OFF;
    call.retryAt = history.nextAttemptAt(call.firstRecord(), now);
    backingOff.add(call);
  }

  /**
   * Keeps the outcome of a call until all earlier ones have theirs.
   *
   * @param bytes the memory of the outcome
   */
  void finish(Call call, CallOutcome outcome, long bytes) {
    call.status = Call.Status.FINISHED;
    call.outcome = outcome;
    call.outcomeBytes = bytes;
    outcomeBytes += bytes;
    // Behind the first call, only one that is at fault finishes with a failure.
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

  /** Up to {@code limit} first calls that all have a result, or a failed first one, or none. */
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

  /** Removes finished calls. Those of their records that are still queued get new calls. */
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
    // Its failures may be those of an outage that is over, so only a new attempt can decide.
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

  /** Forgets all calls: each lane has to see its later records again after the repeated ones. */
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
