package io.hamstring.recovery.state;

import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.recovery.client.ChangelogReader.Cursor;
import io.hamstring.recovery.client.ChangelogReader.Progress;
import io.hamstring.recovery.client.ChangelogReader.Stop;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.recovery.state.ChangelogScan.Outcome;
import io.hamstring.stage.Partition;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One round of checking and reading changelogs with shared requests, lasting a few seconds at most.
 * Turns run on the restore thread, one at a time.
 *
 * <p>The scans share the free memory. If it is not enough, the unfinished scans restart one at a
 * time, so that as many stores as possible are restored.
 */
final class RestoreTurn {

  /**
   * A scan that runs alone can temporarily exceed the memory budget by 1/8. The extra memory holds
   * entries that later tombstones delete.
   */
  private static final int SPARE_DIVISOR = 8;

  private final Map<Partition, ChangelogScan> scans = new TreeMap<>();
  private final Map<Partition, Cursor> cursors = new TreeMap<>();
  private final Map<Partition, Outcome> outcomes = new TreeMap<>();
  private final long budget;
  private final long freeBytes;
  private final boolean dropsExpired;

  private long usedBytes;
  private volatile boolean othersWait;

  /**
   * @param budget the worker's state memory limit
   * @param usedByWorker the state memory in use, including these scans
   * @param dropsExpired whether expired entries can be dropped to free memory
   */
  RestoreTurn(List<ChangelogScan> due, long budget, long usedByWorker, boolean dropsExpired) {
    due.forEach(scan -> scans.put(scan.request.changelog(), scan));
    this.budget = budget;
    this.freeBytes = Math.max(0, budget - usedByWorker + bytesOfScans());
    this.dropsExpired = dropsExpired;
  }

  /** The memory available to all scans of this turn. */
  long freeBytes() {
    return freeBytes;
  }

  /**
   * Ends the turn early, so that more partitions can join the next one. Safe to call from any
   * thread.
   */
  void endEarly() {
    othersWait = true;
  }

  /** Returns the outcome for each changelog. */
  Map<Partition, Outcome> run(ChangelogReader reader) {
    reader.check(scans.keySet()).forEach(this::checked);
    findTruncations(reader);
    usedBytes = bytesOfScans();
    if (outcomes.values().stream().anyMatch(ChangelogScan.Finished.class::isInstance)) {
      // Postpone the reads, so that partitions whose state is already known do not wait for them.
      endReads(new ChangelogScan.Postponed());
    } else if (!cursors.isEmpty()) {
      read(reader);
      verifyReads(reader);
    }
    return outcomes;
  }

  private long bytesOfScans() {
    return scans.values().stream().mapToLong(ChangelogScan::bytes).sum();
  }

  private void checked(Partition changelog, ChangelogReader.Check check) {
    var scan = scans.get(changelog);
    switch (check) {
      case ChangelogReader.Failure(var cause) ->
          outcomes.put(changelog, new ChangelogScan.Failed(cause));
      case ChangelogReader.Topic topic when topic.id().equals(scan.request.knownId()) ->
          outcomes.put(changelog, new ChangelogScan.Finished(topic, null, null, null));
      case ChangelogReader.Topic topic -> {
        long room = scan.request.needsValues() ? freeBytes : budget;
        scan.continueIn(topic, new LatestChanges.Room(room, budget / SPARE_DIVISOR, dropsExpired));
        cursors.put(changelog, new Cursor(scan.position(), entry -> add(scan, entry)));
      }
    }
  }

  /**
   * Checks for truncations of the changelogs that are not reread because their content is already
   * known. If a leader does not respond, no truncation is assumed, and the next write or check
   * tries again.
   */
  private void findTruncations(ChangelogReader reader) {
    var known = new TreeSet<>(outcomes.keySet());
    known.removeIf(changelog -> !(outcomes.get(changelog) instanceof ChangelogScan.Finished));
    if (known.isEmpty()) {
      return;
    }
    var suspects = new TreeMap<>(reader.logEnds(known));
    suspects.entrySet().removeIf(end -> !isTooShort(end.getKey(), end.getValue()));
    if (suspects.isEmpty()) {
      return;
    }
    var verified = reader.verifiedLogEnds(suspects.keySet());
    suspects.forEach(
        (changelog, end) -> {
          if (!verified.containsKey(changelog)) {
            outcomes.put(changelog, new ChangelogScan.Unverified(end.offset()));
          } else if (isTooShort(changelog, end.followedBy(verified.get(changelog)))) {
            outcomes.put(changelog, new ChangelogScan.Truncated());
          }
        });
  }

  private boolean isTooShort(Partition changelog, LogEnd end) {
    return end.offset() < scans.get(changelog).knownEnd;
  }

  /**
   * Verifies the log ends of reads that may be incomplete, because a read that stopped at a stale
   * leader's log end would look like a state mismatch.
   */
  private void verifyReads(ChangelogReader reader) {
    var suspects = new TreeMap<Partition, ChangelogScan.Finished>();
    for (var changelog : cursors.keySet()) {
      if (outcomes.get(changelog) instanceof ChangelogScan.Finished read
          && scans.get(changelog).mayBeIncomplete(read)) {
        suspects.put(changelog, read);
      }
    }
    if (!suspects.isEmpty()) {
      var verified = reader.verifiedLogEnds(suspects.keySet());
      suspects.forEach(
          (changelog, read) ->
              outcomes.put(changelog, scans.get(changelog).verify(read, verified.get(changelog))));
    }
  }

  private void read(ChangelogReader reader) {
    try {
      var results = reader.read(cursors, () -> othersWait);
      boolean hasAnyAdvanced =
          results.entrySet().stream()
              .anyMatch(entry -> hasAdvanced(entry.getKey(), entry.getValue()));
      results.forEach(
          (changelog, result) ->
              outcomes.put(changelog, outcomeOf(changelog, result, hasAnyAdvanced)));
    } catch (KafkaCallException failure) {
      // A single partition may be the cause, for example through a corrupt batch, so retry the
      // scans separately.
      endReads(
          cursors.size() > 1 ? new ChangelogScan.Separated() : new ChangelogScan.Failed(failure));
    }
  }

  private void endReads(Outcome outcome) {
    cursors.keySet().forEach(changelog -> outcomes.put(changelog, outcome));
  }

  private boolean add(ChangelogScan scan, ChangelogReader.Entry entry) {
    if (isSharedMemoryFull()) {
      return false;
    }
    long before = scan.bytes();
    boolean mayFit = scan.add(entry);
    usedBytes += scan.bytes() - before;
    if (isSharedMemoryFull()) {
      scans.values().forEach(ChangelogScan::compact);
      usedBytes = bytesOfScans();
    }
    return mayFit && !isSharedMemoryFull();
  }

  private boolean isSharedMemoryFull() {
    return scans.size() > 1 && usedBytes > freeBytes;
  }

  private boolean hasAdvanced(Partition changelog, ChangelogReader.Read result) {
    return result instanceof Progress progress
        && progress.position() > cursors.get(changelog).from();
  }

  private Outcome outcomeOf(
      Partition changelog, ChangelogReader.Read result, boolean hasAnyAdvanced) {
    return switch (result) {
      case ChangelogReader.Failure(var cause) -> new ChangelogScan.Failed(cause);
      case Progress progress -> outcomeAt(changelog, progress, hasAnyAdvanced);
    };
  }

  private Outcome outcomeAt(Partition changelog, Progress progress, boolean hasAnyAdvanced) {
    if (isSharedMemoryFull() && progress.stop() != Stop.END) {
      return new ChangelogScan.Separated();
    }
    boolean hasAdvanced = hasAdvanced(changelog, progress);
    boolean isThrottled = progress.stop() == Stop.THROTTLED;
    // Report the scan as unfinished only if the cause is known. A partition that received nothing
    // while others advanced may merely have been crowded out of the fetch responses.
    boolean isCauseKnown =
        isThrottled || (progress.stop() == Stop.TIME_OVER && (hasAdvanced || !hasAnyAdvanced));
    return scans
        .get(changelog)
        .stopAt(progress)
        .orElse(
            isCauseKnown
                ? new ChangelogScan.Unfinished(progress.position(), hasAdvanced, isThrottled)
                : new ChangelogScan.Postponed());
  }
}
