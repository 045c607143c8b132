package io.hamstring.recovery.loop;

import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StageProcessor;
import java.util.List;
import java.util.Random;

/**
 * A kind of stage for {@link StageSimulation}, with its traffic and with faults and checks of its
 * own. Each run has a new instance. The simulation adds slow calls, outages and bad records.
 */
interface Workload {

  /**
   * The stage. It writes at most one record to {@code out} for each input record, and its results
   * do not depend on the size of its batches. The records for which it fails count as planted.
   */
  StageProcessor<?> processor();

  /** The value of the next input record; see {@code SimulatedRecord} for keys and timestamps. */
  String value(Random random, long offset);

  /** A value that the stage rejects without ending its batch; the same value if it has none. */
  default String invalid(String value) {
    return value;
  }

  /** Only such a stage gets parallel records and rewinds. */
  default boolean isStateless() {
    return false;
  }

  /** What the workers do about state that does not match; null to wait. */
  default StateDecision onStateMismatch() {
    return null;
  }

  /** Runs before each step while there are faults. */
  default void disturb(StageSimulation simulation) {}

  /** Runs after each step. It may check more, and count paths. */
  default void check(StageSimulation simulation) {}

  /** Runs when the faults end. */
  default void mend(StageSimulation simulation) {}

  /** Whether the workers have done all that its own faults demand. */
  default boolean isAtRest() {
    return true;
  }

  /** Whether a committed output may differ from that of an undisturbed run. */
  default boolean mayDiffer(OutputRecord output) {
    return false;
  }

  /** Whether a partition has a true reason to wait for this. */
  default boolean mayWait(Partition partition, ProblemCode cause) {
    return false;
  }

  /** The paths that it counts, each of which has to run in one of the first seeds. */
  default List<Enum<?>> paths() {
    return List.of();
  }

  /** Sets up a new worker. */
  default void started(StageSimulation simulation, SimulatedWorker worker) {}
}
