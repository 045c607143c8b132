package io.hamstring.operator.replay;

import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.api.v1alpha1.ReplayStatus;
import io.hamstring.operator.spec.ReplayRequest;
import io.hamstring.operator.telemetry.Partition;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts replays to and from {@code status.replays}. */
public final class ReplayStatuses {

  private ReplayStatuses() {}

  /** Null if there is no replay. */
  public static List<ReplayStatus> of(List<Replay> replays) {
    return replays.isEmpty() ? null : replays.stream().map(ReplayStatuses::of).toList();
  }

  private static ReplayStatus of(Replay replay) {
    var status = new ReplayStatus();
    status.stage = replay.stage();
    status.id = replay.id();
    status.action = replay.action().id();
    status.phase = replay.phase().id();
    status.since = replay.since().toString();
    status.message = replay.message();
    status.records = replay.records();
    status.partitions = replay.moves().stream().map(ReplayStatuses::of).toList();
    status.withoutBody = replay.withoutBody().isEmpty() ? null : replay.withoutBody();
    return status;
  }

  private static ReplayStatus.ReplayPartitionStatus of(Replay.Move move) {
    var status = new ReplayStatus.ReplayPartitionStatus();
    status.topic = move.partition().topic();
    status.topicId = move.topicId();
    status.partition = move.partition().number();
    status.formerOffset = move.from();
    status.offset = move.to();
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
        Stream.of(Replay.Phase.values()).filter(one -> one.id().equals(status.phase)).findFirst();
    var partitions =
        Objects.requireNonNullElse(
            status.partitions, List.<ReplayStatus.ReplayPartitionStatus>of());
    if (action.isEmpty()
        || phase.isEmpty()
        || status.stage == null
        || status.id == null
        || !partitions.stream().allMatch(ReplayStatuses::isComplete)) {
      return Optional.empty();
    }
    return Optional.of(
        new Replay(
            status.stage,
            status.id,
            action.get(),
            phase.get(),
            timeOf(status.since),
            Objects.requireNonNullElse(status.message, ""),
            partitions.stream()
                .map(
                    one ->
                        new Replay.Move(
                            new Partition(one.topic, one.partition),
                            one.topicId,
                            one.formerOffset,
                            one.offset))
                .toList(),
            Objects.requireNonNullElse(status.withoutBody, List.of())));
  }

  private static boolean isComplete(ReplayStatus.ReplayPartitionStatus one) {
    return Stream.of(one.topic, one.topicId, one.partition, one.formerOffset, one.offset)
        .allMatch(Objects::nonNull);
  }

  private static Instant timeOf(String text) {
    try {
      return Instant.parse(String.valueOf(text));
    } catch (DateTimeParseException notOurs) {
      return Instant.EPOCH;
    }
  }
}
