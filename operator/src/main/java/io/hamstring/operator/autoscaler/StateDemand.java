package io.hamstring.operator.autoscaler;

/** The number of workers that a stage requires to hold its state in memory. */
public sealed interface StateDemand {

  StateDemand NONE = new Measured(0, "the stage is stateless");

  /** The minimum worker count for a stage that now has {@code current} workers. */
  default int workers(int current) {
    return current;
  }

  /** Explains {@link #workers} in a scaling message. */
  String reason();

  /** The state fits in {@code required} workers, regardless of the partition assignment. */
  record Measured(int required, String reason) implements StateDemand {
    @Override
    public int workers(int current) {
      return required;
    }
  }

  /**
   * The operator cannot tell whether the state would fit in fewer workers, so the current count is
   * the minimum.
   */
  record Uncertain(String reason) implements StateDemand {}

  /**
   * A worker's state memory is full or nearly full.
   *
   * @param canBeSpread whether the worker's state is in several partitions, so that scaling up can
   *     help
   * @param isSettled whether the shortage persists after the latest rebalance and the state
   *     restores that followed it
   */
  record Shortage(String reason, boolean canBeSpread, boolean isSettled) implements StateDemand {}
}
