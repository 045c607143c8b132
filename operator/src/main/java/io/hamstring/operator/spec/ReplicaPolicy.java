package io.hamstring.operator.spec;

import java.time.Duration;
import java.util.OptionalInt;

/** Who sets the number of a stage's workers. */
public sealed interface ReplicaPolicy {

  /** The number of active workers; empty if the operator does not set it. */
  OptionalInt wanted();

  /** Whether the stage may give up its workers while no records wait. */
  default boolean maySleep() {
    return false;
  }

  /** Whether the autoscaler asks for that now. {@link #wanted} applies if the planner refuses. */
  default boolean asksForSleep() {
    return false;
  }

  record Fixed(int replicas) implements ReplicaPolicy {
    @Override
    public OptionalInt wanted() {
      return OptionalInt.of(replicas);
    }
  }

  /**
   * The operator scales by load. Until its first decision it uses the minimum, or one worker.
   *
   * @param targetDrain time in which the current lag should be processed
   * @param dryRun whether decisions are only shown in the status
   * @param decided the latest decision of the autoscaler; 0 asks for sleep
   * @param stateWorkers the number of workers that the state requires if the stage cannot sleep
   */
  record Autoscaled(
      int min, int max, Duration targetDrain, boolean dryRun, OptionalInt decided, int stateWorkers)
      implements ReplicaPolicy {

    /** Creates the policy of a stage whose state size is not known. */
    public Autoscaled(int min, int max, Duration targetDrain, boolean dryRun, OptionalInt decided) {
      this(min, max, targetDrain, dryRun, decided, 0);
    }

    public Autoscaled decided(int replicas, int requiredByState) {
      return new Autoscaled(
          min, max, targetDrain, dryRun, OptionalInt.of(replicas), requiredByState);
    }

    /** The nearest number that a stage may have while it is awake. */
    public int clamped(int replicas) {
      return Math.max(Math.max(1, min), Math.min(max, replicas));
    }

    @Override
    public boolean maySleep() {
      return min == 0 && !dryRun;
    }

    @Override
    public boolean asksForSleep() {
      return maySleep() && decided.equals(OptionalInt.of(0));
    }

    @Override
    public OptionalInt wanted() {
      int replicas = decided.orElse(min);
      return dryRun
          ? OptionalInt.empty()
          : OptionalInt.of(clamped(replicas == 0 ? stateWorkers : replicas));
    }
  }

  /** A HorizontalPodAutoscaler or a person sets the number. */
  record SetByOthers() implements ReplicaPolicy {
    @Override
    public OptionalInt wanted() {
      return OptionalInt.empty();
    }
  }
}
