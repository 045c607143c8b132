package io.hamstring.operator.telemetry;

import io.hamstring.operator.telemetry.HistoryLoss.Fall;
import io.hamstring.operator.telemetry.HistoryLoss.Kind;
import io.hamstring.operator.telemetry.PersistedWindow.Offsets;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Detects when a stage's Kafka cluster loses log data or committed offsets, or is replaced. A
 * single response can be stale, so two consecutive polls must show the change. Immutable.
 */
final class LossDetector {

  /** Null until Kafka has responded for the first time. */
  private final Known known;

  private final Unconfirmed unconfirmed;
  private final HistoryLoss loss;
  private final OffsetCopy copy;

  /**
   * The cluster and positions that later polls are compared with.
   *
   * @param offsetsId the {@link StageRetention#offsetsId}, which includes the address
   * @param hadOffsets whether the group has ever had an offset above 0 in this cluster
   * @param polledAt when the cluster last responded; null after an operator restart
   */
  private record Known(
      String offsetsId,
      String clusterId,
      KnownPositions positions,
      boolean hadOffsets,
      Instant polledAt) {

    static Known first(StageObservation poll) {
      var offsetsId = poll.retention().offsetsId();
      return new Known(offsetsId, poll.origins().clusterId(), KnownPositions.NONE, false, null)
          .after(poll, Set.of());
    }

    Known after(StageObservation poll, Set<String> undecided) {
      var next = positions.after(poll, undecided);
      return new Known(
          offsetsId, clusterId, next, hadOffsets || next.sum().offset() > 0, poll.at());
    }
  }

  /**
   * A change that only the previous poll has shown, and that the next poll must confirm.
   *
   * @param ofOtherCluster that poll's offset origins if a different cluster responded, otherwise
   *     null
   * @param places the partitions in which the log end or the committed offset was lower than before
   */
  private record Unconfirmed(OffsetOrigins ofOtherCluster, Set<String> places) {
    static final Unconfirmed NONE = new Unconfirmed(null, Set.of());
  }

  private LossDetector(Known known, Unconfirmed unconfirmed, HistoryLoss loss, OffsetCopy copy) {
    this.known = known;
    this.unconfirmed = unconfirmed;
    this.loss = loss;
    this.copy = copy;
  }

  static LossDetector of(PersistedWindow memory) {
    var stored = memory.offsets();
    var known =
        stored == null || stored.id() == null || stored.cluster() == null
            ? null
            : new Known(
                stored.id(), stored.cluster(), KnownPositions.ofSum(stored.sum()), true, null);
    return new LossDetector(known, Unconfirmed.NONE, null, null);
  }

  /**
   * The offset data to store in the status; null if the group has never had offsets. The sum of the
   * offsets is omitted while a worker runs, because a rising sum would cause constant status
   * writes.
   */
  Offsets toPersist(StageObservation latest) {
    if (!hadOffsets()) {
      return null;
    }
    var sum = known.positions().sum();
    var hasSum = sum.offset() > 0 && !latest.hasStartedWorker();
    return new Offsets(known.offsetsId(), known.clusterId(), hasSum ? sum : null);
  }

  boolean hadOffsets() {
    return known != null && known.hadOffsets();
  }

  Optional<HistoryLoss> loss() {
    return Optional.ofNullable(loss);
  }

  Optional<OffsetCopy> copy() {
    return Optional.ofNullable(copy);
  }

  LossDetector plus(StageObservation poll) {
    var offsetsId = poll.retention().offsetsId();
    var clusterId = poll.origins().clusterId();
    if (offsetsId == null || clusterId == null) {
      return this;
    }
    if (known == null || !offsetsId.equals(known.offsetsId())) {
      return new LossDetector(Known.first(poll), Unconfirmed.NONE, null, copyAfter(poll));
    }
    if (clusterId.equals(known.clusterId())) {
      return inSameCluster(poll);
    }
    var previous = unconfirmed.ofOtherCluster();
    return previous != null && clusterId.equals(previous.clusterId())
        ? inOtherCluster(new ClusterChange(previous, poll, known.polledAt()), poll)
        : new LossDetector(known, new Unconfirmed(poll.origins(), Set.of()), loss, copy);
  }

  private LossDetector inSameCluster(StageObservation poll) {
    var positions = known.positions();
    var found = positions.comparableIn(poll);
    var shorter =
        positions.falls(found, GroupPosition::logEndsBefore, position -> position.logEnd().value());
    var fallen = positions.falls(found, GroupPosition::hasFallenFrom, GroupPosition::committed);
    var confirmed =
        confirmed(Kind.LOG_TRUNCATED, shorter, poll)
            .or(() -> confirmed(Kind.OFFSETS_WENT_BACK, fallen, poll));

    var toConfirm = new HashSet<>(newPlacesIn(shorter));
    var undecided = new HashSet<>(toConfirm);
    // A lower committed offset suggests data loss only while no worker runs. A running worker may
    // have resumed from a deliberate offset reset that no poll observed.
    if (!poll.hasStartedWorker()) {
      undecided.addAll(newPlacesIn(fallen));
      // Confirm the loss only once the group has no members. A group that was restored from a
      // backup lists its former members until their sessions expire.
      if (poll.group().isKnown() && poll.group().members().isEmpty()) {
        toConfirm.addAll(newPlacesIn(fallen));
      }
    }
    var next = known.after(poll, undecided);
    return new LossDetector(
        next,
        new Unconfirmed(null, toConfirm),
        confirmed.orElseGet(() -> lossAfter(poll, next)),
        copyAfter(poll));
  }

  private Optional<HistoryLoss> confirmed(Kind kind, List<Fall> falls, StageObservation poll) {
    var again = falls.stream().filter(fall -> unconfirmed.places().contains(fall.place())).toList();
    return again.isEmpty() ? Optional.empty() : Optional.of(lossOf(kind, again, poll));
  }

  private Set<String> newPlacesIn(List<Fall> falls) {
    return falls.stream()
        .map(Fall::place)
        .filter(place -> !unconfirmed.places().contains(place))
        .collect(Collectors.toSet());
  }

  private HistoryLoss lossAfter(StageObservation poll, Known next) {
    var hasMoved = next.positions().sum().offset() != known.positions().sum().offset();
    return loss != null && (hasMoved || poll.hasStartedWorker()) ? loss.touched() : loss;
  }

  private LossDetector inOtherCluster(ClusterChange change, StageObservation poll) {
    var lacking = change.lackingOf(known.positions());
    var isReturn =
        loss != null
            && loss.kind() == Kind.CLUSTER_REPLACED
            && loss.formerClusterId().equals(poll.origins().clusterId());
    var isLost = known.hadOffsets() && (!change.hasAnyOffset() || !lacking.isEmpty());
    return new LossDetector(
        Known.first(poll),
        Unconfirmed.NONE,
        isLost ? lossOf(Kind.CLUSTER_REPLACED, lacking, poll) : null,
        change.hasOffsetOfWorker() && !isReturn
            ? new OffsetCopy(known.clusterId(), poll.origins().clusterId(), poll.at())
            : null);
  }

  private HistoryLoss lossOf(Kind kind, List<Fall> falls, StageObservation poll) {
    return new HistoryLoss(
        kind, falls, known.clusterId(), poll.origins().clusterId(), poll.at(), true);
  }

  private OffsetCopy copyAfter(StageObservation poll) {
    var clusterId = poll.origins().clusterId();
    return copy != null && copy.clusterId().equals(clusterId)
        ? copy
        : poll.origins()
            .copiedFrom()
            .map(from -> new OffsetCopy(from, clusterId, poll.at()))
            .orElse(null);
  }
}
