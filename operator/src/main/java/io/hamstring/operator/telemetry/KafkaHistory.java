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
 * Notices when the Kafka of a stage goes back or is replaced. A single answer can be stale, so two
 * polls in a row must show it. Immutable.
 */
public final class KafkaHistory {

  /** Null before the first answer. */
  private final Known known;

  private final Doubt doubt;
  private final HistoryLoss loss;
  private final Copy copy;

  /** The offsets of a stage were committed in another cluster. */
  public record Copy(String formerClusterId, String clusterId, Instant seenAt) {}

  /**
   * @param offsetsId the {@link StageRetention#offsetsId}, which includes the address
   * @param hadOffsets whether the group has ever had an offset above 0 in this cluster
   * @param polledAt when the cluster has answered last; null after a restart of the operator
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
   * What only the previous poll has shown.
   *
   * @param ofOtherCluster its origins if another cluster has answered it, or null
   * @param places where a log or an offset was lower than known
   */
  private record Doubt(OffsetOrigins ofOtherCluster, Set<String> places) {
    static final Doubt NONE = new Doubt(null, Set.of());
  }

  private KafkaHistory(Known known, Doubt doubt, HistoryLoss loss, Copy copy) {
    this.known = known;
    this.doubt = doubt;
    this.loss = loss;
    this.copy = copy;
  }

  static KafkaHistory of(PersistedWindow memory) {
    var stored = memory.offsets();
    var known =
        stored == null || stored.id() == null || stored.cluster() == null
            ? null
            : new Known(
                stored.id(), stored.cluster(), KnownPositions.ofSum(stored.sum()), true, null);
    return new KafkaHistory(known, Doubt.NONE, null, null);
  }

  /** Null if there is nothing to lose. A sum that keeps rising would cause writes of the status. */
  Offsets toPersist(StageObservation latest) {
    if (known == null || !known.hadOffsets()) {
      return null;
    }
    var sum = known.positions().sum();
    var hasSum = sum.offset() > 0 && !latest.hasStartedWorker();
    return new Offsets(known.offsetsId(), known.clusterId(), hasSum ? sum : null);
  }

  /** The latest loss, however old. */
  public Optional<HistoryLoss> loss() {
    return Optional.ofNullable(loss);
  }

  /** The latest copy, however old. */
  public Optional<Copy> copy() {
    return Optional.ofNullable(copy);
  }

  KafkaHistory plus(StageObservation poll) {
    var offsetsId = poll.retention().offsetsId();
    var clusterId = poll.origins().clusterId();
    if (offsetsId == null || clusterId == null) {
      return this;
    }
    if (known == null || !offsetsId.equals(known.offsetsId())) {
      return new KafkaHistory(Known.first(poll), Doubt.NONE, null, copyAfter(poll));
    }
    if (clusterId.equals(known.clusterId())) {
      return inSameCluster(poll);
    }
    var previous = doubt.ofOtherCluster();
    return previous != null && clusterId.equals(previous.clusterId())
        ? inOtherCluster(new ClusterChange(previous, poll, known.polledAt()), poll)
        : new KafkaHistory(known, new Doubt(poll.origins(), Set.of()), loss, copy);
  }

  private KafkaHistory inSameCluster(StageObservation poll) {
    var positions = known.positions();
    var found = positions.comparableIn(poll);
    var shorter = positions.falls(found, GroupPosition::logEndsBefore, one -> one.logEnd().value());
    var fallen = positions.falls(found, GroupPosition::hasFallenFrom, GroupPosition::committed);
    var confirmed =
        confirmed(Kind.LOG_TRUNCATED, shorter, poll)
            .or(() -> confirmed(Kind.OFFSETS_WENT_BACK, fallen, poll));

    var doubted = new HashSet<>(newPlacesIn(shorter));
    var undecided = new HashSet<>(doubted);
    // A worker may have continued after a reset that no poll has seen.
    if (!poll.hasStartedWorker()) {
      undecided.addAll(newPlacesIn(fallen));
      // A restored group has its former members until their sessions end.
      if (poll.group().isKnown() && poll.group().members().isEmpty()) {
        doubted.addAll(newPlacesIn(fallen));
      }
    }
    var next = known.after(poll, undecided);
    return new KafkaHistory(
        next,
        new Doubt(null, doubted),
        confirmed.orElseGet(() -> lossAfter(poll, next)),
        copyAfter(poll));
  }

  private Optional<HistoryLoss> confirmed(Kind kind, List<Fall> falls, StageObservation poll) {
    var again = falls.stream().filter(fall -> doubt.places().contains(fall.place())).toList();
    return again.isEmpty() ? Optional.empty() : Optional.of(lossOf(kind, again, poll));
  }

  private Set<String> newPlacesIn(List<Fall> falls) {
    return falls.stream()
        .map(Fall::place)
        .filter(place -> !doubt.places().contains(place))
        .collect(Collectors.toSet());
  }

  private HistoryLoss lossAfter(StageObservation poll, Known next) {
    var hasMoved = next.positions().sum().offset() != known.positions().sum().offset();
    return loss != null && (hasMoved || poll.hasStartedWorker()) ? loss.touched() : loss;
  }

  private KafkaHistory inOtherCluster(ClusterChange change, StageObservation poll) {
    var lacking = change.lackingOf(known.positions());
    var isReturn =
        loss != null
            && loss.kind() == Kind.CLUSTER_REPLACED
            && loss.formerClusterId().equals(poll.origins().clusterId());
    var isLost = known.hadOffsets() && (!change.hasAnyOffset() || !lacking.isEmpty());
    return new KafkaHistory(
        Known.first(poll),
        Doubt.NONE,
        isLost ? lossOf(Kind.CLUSTER_REPLACED, lacking, poll) : null,
        change.hasOffsetOfWorker() && !isReturn
            ? new Copy(known.clusterId(), poll.origins().clusterId(), poll.at())
            : null);
  }

  private HistoryLoss lossOf(Kind kind, List<Fall> falls, StageObservation poll) {
    return new HistoryLoss(
        kind, falls, known.clusterId(), poll.origins().clusterId(), poll.at(), true);
  }

  private Copy copyAfter(StageObservation poll) {
    var clusterId = poll.origins().clusterId();
    return copy != null && copy.clusterId().equals(clusterId)
        ? copy
        : poll.origins()
            .copiedFrom()
            .map(from -> new Copy(from, clusterId, poll.at()))
            .orElse(null);
  }
}
