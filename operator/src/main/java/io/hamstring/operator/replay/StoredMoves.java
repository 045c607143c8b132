package io.hamstring.operator.replay;

import io.hamstring.api.v1alpha1.ReplayStatus;
import io.hamstring.api.v1alpha1.ReplayStatus.ReplayPartitionStatus;
import io.hamstring.operator.telemetry.Partition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Stores a replay's offset changes ("moves") in its status. Each move is stored as an object. If
 * there are many, they are packed into strings instead, which take about a fifth of the space.
 */
final class StoredMoves {

  /** A request lists at most this many timers, so the packed form needs no timer IDs. */
  private static final int MAX_LISTED = 1000;

  /** The bytes taken by the field names and punctuation in one partition's JSON. */
  private static final int FIELD_BYTES = 66;

  private static final Pattern PACKED = Pattern.compile("(\\d{1,9}):(\\d{1,18}):(\\d{1,18})");

  private StoredMoves() {}

  static void write(List<Replay.Move> moves, ReplayStatus status) {
    if (moves.size() > MAX_LISTED) {
      status.packedPartitions = packed(moves);
    } else {
      status.partitions = moves.stream().map(StoredMoves::listed).toList();
    }
  }

  /** The approximate size of the moves in the status, in bytes. */
  static int bytesOf(List<Replay.Move> moves) {
    return moves.size() > MAX_LISTED
        ? packed(moves).stream().mapToInt(String::length).sum()
        : moves.stream().mapToInt(StoredMoves::listedBytesOf).sum();
  }

  private static int listedBytesOf(Replay.Move move) {
    int timer = move.timer() == null ? 0 : ",\"timer\":\"\"".length() + move.timer().length();
    return FIELD_BYTES + topicOf(move).length() + offsetsOf(move).length() + timer;
  }

  private static ReplayPartitionStatus listed(Replay.Move move) {
    var status = new ReplayPartitionStatus();
    status.topic = move.partition().topic();
    status.topicId = move.topicId();
    status.partition = move.partition().number();
    status.formerOffset = move.from();
    status.offset = move.to();
    status.timer = move.timer();
    return status;
  }

  private static List<String> packed(List<Replay.Move> moves) {
    var topics = new LinkedHashMap<String, StringBuilder>();
    for (var move : moves) {
      topics.computeIfAbsent(topicOf(move), StringBuilder::new).append(' ').append(offsetsOf(move));
    }
    return topics.values().stream().map(StringBuilder::toString).toList();
  }

  private static String topicOf(Replay.Move move) {
    return move.partition().topic() + " " + move.topicId();
  }

  private static String offsetsOf(Replay.Move move) {
    return move.partition().number() + ":" + move.from() + ":" + move.to();
  }

  /** Reads the moves from a status; empty if any move is incomplete. */
  static Optional<List<Replay.Move>> in(ReplayStatus status) {
    if (status.packedPartitions != null) {
      return unpacked(status.packedPartitions);
    }
    var partitions =
        Objects.requireNonNullElse(status.partitions, List.<ReplayPartitionStatus>of());
    return partitions.stream().allMatch(StoredMoves::isComplete)
        ? Optional.of(partitions.stream().map(StoredMoves::moveOf).toList())
        : Optional.empty();
  }

  private static boolean isComplete(ReplayPartitionStatus stored) {
    return Stream.of(
            stored.topic, stored.topicId, stored.partition, stored.formerOffset, stored.offset)
        .allMatch(Objects::nonNull);
  }

  private static Replay.Move moveOf(ReplayPartitionStatus stored) {
    return new Replay.Move(
        new Partition(stored.topic, stored.partition),
        stored.topicId,
        stored.formerOffset,
        stored.offset,
        stored.timer);
  }

  private static Optional<List<Replay.Move>> unpacked(List<String> topics) {
    var moves = new ArrayList<Replay.Move>();
    for (var topic : topics) {
      var words = String.valueOf(topic).split(" ");
      for (int i = 2; i < words.length; i++) {
        var found = PACKED.matcher(words[i]);
        if (!found.matches()) {
          return Optional.empty();
        }
        moves.add(
            new Replay.Move(
                new Partition(words[0], Integer.parseInt(found.group(1))),
                words[1],
                Long.parseLong(found.group(2)),
                Long.parseLong(found.group(3))));
      }
    }
    return Optional.of(moves);
  }
}
