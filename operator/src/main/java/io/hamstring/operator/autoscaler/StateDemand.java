package io.hamstring.operator.autoscaler;

import io.hamstring.operator.telemetry.Partition;

/** The number of workers that a stage requires to hold its state in memory. */
public sealed interface StateDemand {

  StateDemand NONE = new Measured(0, "the stage is stateless");

  /** The fewest workers for a stage that has {@code current} workers now. */
  default int workers(int current) {
    return current;
  }

  /** Explains {@link #workers} in a scaling message. */
  String reason();

  /** The state fits in this many workers, whichever partitions each is assigned. */
  record Measured(int required, String reason) implements StateDemand {
    @Override
    public int workers(int current) {
      return required;
    }
  }

  /** Nothing proves that the state would fit in fewer workers. */
  record Uncertain(String reason) implements StateDemand {}

  /**
   * A partition is blocked on state memory.
   *
   * @param sharesWorker whether its worker owns other partitions, so that scaling up can help
   * @param isSettled whether the wait has outlasted the latest rebalance and its restores
   */
  record Blocked(Partition partition, boolean sharesWorker, boolean isSettled)
      implements StateDemand {
    @Override
    public String reason() {
      return "partition " + partition + " is blocked because its worker's state memory is full";
    }
  }
}
