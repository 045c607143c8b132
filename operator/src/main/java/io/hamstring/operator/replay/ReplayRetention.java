package io.hamstring.operator.replay;

import io.hamstring.operator.spec.ReplayRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/** Decides what stays in {@code status.replays}, because etcd limits a resource to 1.5 MiB. */
final class ReplayRetention {

  /**
   * How many finished replays stay in the status after their requests are removed from the spec.
   */
  private static final int HISTORY = 10;

  /** The size limit for the lists of partitions and dead letters, summed over all replays. */
  private static final int MAX_DETAIL_BYTES = 400 << 10;

  private ReplayRetention() {}

  /**
   * Limits the size of the replay list. Old replays that are no longer in the spec are dropped. If
   * the rest is still too large, the oldest replays lose their lists of partitions and dead
   * letters, unless a later step needs them.
   */
  static List<Replay> trimmed(List<Replay> replays, List<ReplayRequest> requests) {
    var needed = new ArrayList<>(lastDeadLetters(replays));
    needed.addAll(inProgress(replays));
    var old =
        replays.stream()
            .filter(replay -> !needed.contains(replay) && requests.stream().noneMatch(replay::isOf))
            .toList();
    var kept = new ArrayList<>(replays);
    kept.removeAll(old.subList(0, Math.max(0, old.size() - HISTORY)));
    int room = MAX_DETAIL_BYTES - bytesOf(needed);
    for (int i = kept.size() - 1; i >= 0; i--) {
      var replay = kept.get(i);
      int bytes = needed.contains(replay) ? 0 : bytesOf(List.of(replay));
      if (bytes > 0 && bytes > room) {
        kept.set(i, replay.withoutDetails());
      } else {
        room -= bytes;
      }
    }
    return List.copyOf(kept);
  }

  /**
   * Throws a {@link ReplayException} if the status has no room for the offset changes of {@code
   * planned}. They must stay in the status until the replay has finished.
   */
  static void requireRoomFor(Replay planned, List<Replay> replays) {
    int room = MAX_DETAIL_BYTES - bytesOf(lastDeadLetters(replays)) - bytesOf(List.of(planned));
    if (room < 0) {
      throw ReplayException.permanent(
          "the status cannot hold the offsets of %d partitions, so move them in parts with fromOffsets"
              .formatted(planned.moves().size()));
    }
    if (room < bytesOf(inProgress(replays))) {
      throw ReplayException.temporary(
          "the status has no room for this request's partitions while other requests are"
              + " running");
    }
  }

  private static List<Replay> inProgress(List<Replay> replays) {
    return replays.stream()
        .filter(replay -> !replay.phase().isBeforeStart() && !replay.phase().isFinal())
        .toList();
  }

  /**
   * Each stage's last completed {@code deadLetters} replay, which determines where the next one
   * starts.
   */
  private static List<Replay> lastDeadLetters(List<Replay> replays) {
    var last = new HashMap<String, Replay>();
    replays.stream()
        .filter(replay -> replay.action() == ReplayRequest.Action.DEAD_LETTERS)
        .filter(replay -> replay.hasCompleted() && !replay.moves().isEmpty())
        .forEach(replay -> last.put(replay.stage(), replay));
    return List.copyOf(last.values());
  }

  private static int bytesOf(List<Replay> replays) {
    return replays.stream()
        .mapToInt(
            replay ->
                StoredMoves.bytesOf(replay.moves())
                    + String.join(" , ", replay.withoutBody()).length())
        .sum();
  }
}
