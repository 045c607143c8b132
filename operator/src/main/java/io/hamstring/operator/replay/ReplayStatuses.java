package io.hamstring.operator.replay;

import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.api.v1alpha1.ReplayStatus;
import io.hamstring.operator.spec.ReplayRequest;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts replays to and from {@code status.replays}. */
public final class ReplayStatuses {

  private ReplayStatuses() {}

  /** Returns the status entries, or null if there are no replays. */
  public static List<ReplayStatus> of(List<Replay> replays) {
    return replays.isEmpty() ? null : replays.stream().map(ReplayStatuses::of).toList();
  }

  private static ReplayStatus of(Replay replay) {
    var status = new ReplayStatus();
    status.stage = replay.stage();
    status.id = replay.id();
    status.action = replay.action().id();
    status.fingerprint = replay.fingerprint().isEmpty() ? null : replay.fingerprint();
    status.idReused = replay.isIdReused() ? true : null;
    status.phase = replay.phase().id();
    status.since = replay.since().toString();
    status.message = replay.message();
    status.records = replay.records();
    status.losesState = replay.losesState().orElse(null);
    StoredMoves.write(replay.moves(), status);
    status.withoutBody = replay.withoutBody().isEmpty() ? null : replay.withoutBody();
    return status;
  }

  /** The replays in a status, which may be null. Entries that are incomplete are left out. */
  public static List<Replay> in(HamstringPipelineStatus status) {
    return status == null || status.replays == null
        ? List.of()
        : status.replays.stream().flatMap(entry -> read(entry).stream()).toList();
  }

  private static Optional<Replay> read(ReplayStatus status) {
    var action = ReplayRequest.Action.ofId(status.action);
    var phase =
        Stream.of(Replay.Phase.values())
            .filter(candidate -> candidate.id().equals(status.phase))
            .findFirst();
    var moves = StoredMoves.in(status);
    if (action.isEmpty()
        || phase.isEmpty()
        || status.stage == null
        || status.id == null
        || moves.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Replay(
            status.stage,
            status.id,
            action.get(),
            Objects.requireNonNullElse(status.fingerprint, ""),
            phase.get(),
            timeOf(status.since),
            Objects.requireNonNullElse(status.message, ""),
            Boolean.TRUE.equals(status.idReused),
            new Replay.Extent(
                Objects.requireNonNullElse(status.records, 0L),
                moves.get(),
                Objects.requireNonNullElse(status.withoutBody, List.of()),
                status.losesState)));
  }

  private static Instant timeOf(String text) {
    try {
      return Instant.parse(String.valueOf(text));
    } catch (DateTimeParseException notOurs) {
      return Instant.EPOCH;
    }
  }
}
