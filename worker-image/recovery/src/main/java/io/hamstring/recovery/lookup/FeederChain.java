package io.hamstring.recovery.lookup;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.settings.Feeder;
import io.hamstring.recovery.client.FeederClient;
import io.hamstring.recovery.context.LoopContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Passes the reader's polls through the stages that feed its lookup tables, one after another from
 * the source. A stage's input is measured only after the stages before it have committed theirs, so
 * it includes their results. Used by the loop thread only.
 */
final class FeederChain {

  /** How often the list of feeders is read again. It can change while the worker runs. */
  private static final Duration LIST_MAX_AGE = Duration.ofSeconds(1);

  private static final TableFollower.Delay UNKNOWN_FEEDERS =
      new TableFollower.Delay(
          ProblemCode.TABLE_FEEDER,
          "the worker cannot read the table's feeding stages from the stage's rollout ConfigMap;"
              + " check that the operator is running and can write that ConfigMap");

  private final LoopContext context;
  private final HeldInput input;
  private final Runnable onChange;

  private Supplier<Optional<List<Feeder>>> list = Optional::empty;
  private FeederClient client;
  private List<FeederFollower> followers = List.of();
  private long listedAt;
  private long clearedPoll;

  /** Whether the list has never been readable. Afterwards, the latest readable one applies. */
  private boolean awaitsList;

  /** Since when there have been unprocessed records without a break, or null. */
  private Long busySince;

  FeederChain(LoopContext context, HeldInput input, Runnable onChange) {
    this.context = context;
    this.input = input;
    this.onChange = onChange;
    listedAt = context.nanos();
  }

  void follow(Supplier<Optional<List<Feeder>>> feeders, FeederClient offsets) {
    awaitsList = true;
    list = feeders;
    client = offsets;
    readList(context.nanos());
  }

  private void readList(long now) {
    listedAt = now;
    list.get().ifPresent(this::update);
  }

  private void update(List<Feeder> feeders) {
    awaitsList = false;
    if (!feeders.equals(followers.stream().map(follower -> follower.feeder).toList())) {
      input.forgetUnfetched();
      followers =
          feeders.stream()
              .map(
                  feeder -> new FeederFollower(feeder, client, context, input::holdAgain, onChange))
              .toList();
    }
  }

  boolean isEmpty() {
    return followers.isEmpty();
  }

  /** Starts the checks that are due. */
  void advance(long now) {
    if (now - listedAt >= LIST_MAX_AGE.toNanos()) {
      readList(now);
    }
    if (awaitsList) {
      return;
    }
    if (followers.isEmpty() || !input.hasUnprocessedRecords()) {
      busySince = null;
    } else if (busySince == null) {
      busySince = now;
    }
    long poll = input.latestPoll();
    for (var follower : followers) {
      if (follower.nanosUntilCheck(poll, hasLingeringInput(now), now) <= 0) {
        follower.check(poll, now);
      }
      poll = follower.clearedPoll();
    }
    clearedPoll = Math.max(clearedPoll, poll);
  }

  /** Whether fetched records can be so old that a feeder was rewound after their check. */
  private boolean hasLingeringInput(long now) {
    return busySince != null && now - busySince >= FeederFollower.MAX_CHECK_INTERVAL.toNanos();
  }

  /** The latest poll whose records can no longer miss a row because of a feeder. */
  long clearedPoll() {
    return clearedPoll;
  }

  long nanosUntilCheck(long now) {
    long due = Long.MAX_VALUE;
    long poll = input.latestPoll();
    for (var follower : followers) {
      due = Math.min(due, follower.nanosUntilCheck(poll, hasLingeringInput(now), now));
      poll = follower.clearedPoll();
    }
    return due;
  }

  /** Why the oldest uncleared poll waits; empty if it waits for the feeder of another topic. */
  Optional<TableFollower.Delay> delayOf(String topic) {
    if (awaitsList) {
      return Optional.of(UNKNOWN_FEEDERS);
    }
    return input
        .oldestPollAfter(clearedPoll)
        .flatMap(poll -> followers.stream().filter(one -> one.clearedPoll() < poll).findFirst())
        .filter(awaited -> awaited.feeder.topic().equals(topic))
        .map(FeederFollower::delay);
  }

  void close() {
    list = Optional::empty;
    followers = List.of();
    if (client != null) {
      client.close();
    }
  }
}
