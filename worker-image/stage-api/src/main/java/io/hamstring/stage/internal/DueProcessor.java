package io.hamstring.stage.internal;

import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StateSnapshot;
import java.time.Duration;
import java.util.Optional;

/**
 * A stateful stage whose store holds work that falls due with event time, in a {@link DueQueue}.
 * The stage also implements {@code StageProcessor<StateSnapshot>}, and its calls with records add
 * the entries.
 *
 * <p>The worker gives each call's state the partition's {@linkplain DueQueue#clock clock}. While an
 * entry is due, the worker calls {@link #processDue} and passes no records. It commits the outputs
 * and the state of such a call with the unchanged offset.
 */
public interface DueProcessor {

  /** A processor that runs another one. It has to convert the outputs of due calls as well. */
  interface Wrapper {

    /** Empty if the wrapped processor has no due work. */
    Optional<DueProcessor> dueProcessor();
  }

  /** The due work of a stage, or empty if it has none. */
  static Optional<DueProcessor> of(StageProcessor<?> processor) {
    return switch (processor) {
      case DueProcessor own -> Optional.of(own);
      case Wrapper wrapper -> wrapper.dueProcessor();
      default -> Optional.empty();
    };
  }

  /** How far the clock stays behind the partition's progress. Constant after {@code init}. */
  Duration lateness();

  /**
   * Whether the due entries are the timers of a {@link TimerStore}, which require sorted input. A
   * sidecar knows this only after {@code prepare}.
   */
  default boolean firesTimers() {
    return false;
  }

  /** The number of input records that the state holds back, for the worker's report. */
  default long bufferedRecords(StateSnapshot state) {
    return state.totals().entries();
  }

  /**
   * Called before the first record if time does not follow the wall clock, as in {@code hamstring
   * run --once}. No record is then from the future.
   */
  default void ignoreWallClock() {}

  /**
   * Processes at least one due entry, which must change the store, and returns the outputs. The
   * source of each output is a {@link DueRecord} or a {@link TimerRecord}. The result has neither
   * rejections nor records without output.
   *
   * @throws Exception any failure. The worker retries with fewer entries, and blocks the partition
   *     at the one that fails. It never discards an entry.
   */
  Result<StateSnapshot> processDue(DueCall call, StateSnapshot state) throws Exception;
}
