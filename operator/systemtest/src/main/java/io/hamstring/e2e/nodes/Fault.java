package io.hamstring.e2e.nodes;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The faults of the schedule. Each is a function in {@code .ci/nodes/fault}. */
enum Fault {
  KILL_WORKER(Target.WORKERS, 1, 1),
  FREEZE_WORKER(Target.WORKERS, 5, 40),
  KILL_OPERATOR(Target.OPERATOR, 1, 1),
  CUT_NODE(Target.NODES, 15, 90),
  CUT_OPERATOR_NODE(Target.NODES, 15, 90),
  LOSE_NODE(Target.NODES, 30, 90),
  DRAIN_NODE(Target.NODES, 10, 30),
  RESTART_BROKER(Target.BROKERS, 1, 1),
  KILL_BROKER(Target.BROKERS, 1, 1),
  SCALE(Target.REPLICAS, 30, 90),
  GOOD_CHANGE(Target.VERSION, 1, 1),
  BAD_CHANGE(Target.VERSION, 30, 90),
  SUSPEND(Target.SUSPENSION, 10, 80),
  /**
   * This fault never overlaps with another, because a worker that dies during it leaves a
   * transaction that requires manual intervention.
   */
  LOSE_LEADERS(Target.BROKERS, 70, 70),
  /** Only for {@link BrokerDrill}. */
  CUT_FOLLOWER_NODE(Target.NODES, 15, 90);

  /** The faults that a schedule draws at random. */
  static final List<Fault> DRAWN = List.of(values()).subList(0, SUSPEND.ordinal() + 1);

  private static final Set<String> OF_BROKERS =
      Set.of("KafkaUnreachable", "WritesDelayed", "BlockedByTransaction");
  private static final Set<String> OF_WORKERS =
      Set.of(
          "WorkersNotReady",
          "GhostMember",
          "PartitionStalled",
          "InputWithoutOutput",
          "BlockedByTransaction");

  /** What a fault disturbs. Faults overlap only if their targets differ. */
  enum Target {
    WORKERS(5),
    OPERATOR(90),
    NODES(60),
    BROKERS(90),
    REPLICAS(60),
    VERSION(60),
    SUSPENSION(300);

    /**
     * The minimum pause between two faults with this target. It keeps JVM restarts rare enough for
     * a machine with two cores.
     */
    final int restSeconds;

    Target(int restSeconds) {
      this.restSeconds = restSeconds;
    }
  }

  final Target target;
  final int minSeconds;
  final int maxSeconds;

  Fault(Target target, int minSeconds, int maxSeconds) {
    this.target = target;
    this.minSeconds = minSeconds;
    this.maxSeconds = maxSeconds;
  }

  /** Whether this fault can plausibly cause a condition of this type. */
  boolean isReportedBy(String conditionType) {
    return switch (target) {
      case BROKERS -> OF_BROKERS.contains(conditionType);
      case NODES -> OF_BROKERS.contains(conditionType) || OF_WORKERS.contains(conditionType);
      case WORKERS, REPLICAS -> OF_WORKERS.contains(conditionType);
      case VERSION -> OF_WORKERS.contains(conditionType) || conditionType.equals("Stalled");
      case OPERATOR, SUSPENSION -> false;
    };
  }

  static Fault ofId(String id) {
    return valueOf(id.toUpperCase(Locale.ROOT));
  }

  String id() {
    return name().toLowerCase(Locale.ROOT);
  }
}
