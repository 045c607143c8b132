package io.hamstring.operator.spec;

import static java.util.stream.Collectors.joining;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A valid request of {@code spec.replays}.
 *
 * @param time null unless the action needs it
 * @param offsets empty unless the action needs them
 * @param timers empty unless the action needs them
 */
public record ReplayRequest(
    String stage,
    String id,
    Action action,
    Instant time,
    List<Position> offsets,
    List<TimerRef> timers,
    boolean isDryRun) {

  public ReplayRequest {
    offsets = List.copyOf(offsets);
    timers = List.copyOf(timers);
  }

  /** A short hash of what the request does. It is stored, so its format must not change. */
  public String fingerprint() {
    var positions =
        Stream.concat(
                offsets.stream()
                    .map(one -> one.topic() + ":" + one.partition() + ":" + one.offset()),
                timers.stream().map(one -> one.topic() + ":" + one.partition() + ":" + one.id()))
            .sorted()
            .collect(joining(" "));
    return ContentHash.of(action.id() + " " + time + " " + positions).substring(0, 6);
  }

  /** What a request does. */
  public enum Action {
    FROM_BEGINNING("fromBeginning"),
    FROM_TIME("fromTime"),
    FROM_OFFSETS("fromOffsets"),
    SKIP("skip"),
    SKIP_TIMER("skipTimer"),
    DEAD_LETTERS("deadLetters"),
    KEEP_STATE("keepState"),
    DISCARD_STATE("discardState"),
    FROM_DATABASE("fromDatabase");

    private final String id;

    Action(String id) {
      this.id = id;
    }

    /** The name in spec and status. */
    public String id() {
      return id;
    }

    /**
     * Whether the action decides what happens to the partitions' state, without moving any offset.
     */
    public boolean isAboutState() {
      return this == KEEP_STATE || this == DISCARD_STATE;
    }

    public boolean isRewind() {
      return this == FROM_BEGINNING || this == FROM_TIME || this == FROM_OFFSETS;
    }

    public static Optional<Action> ofId(String id) {
      return Stream.of(values()).filter(action -> action.id.equals(id)).findFirst();
    }
  }

  /** The location of a record in Kafka. */
  public record Position(String topic, int partition, long offset) {}

  /** A timer of an input partition, identified by the ID that its worker reports. */
  public record TimerRef(String topic, int partition, String id) {}
}
