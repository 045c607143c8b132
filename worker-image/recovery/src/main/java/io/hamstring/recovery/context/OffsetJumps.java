package io.hamstring.recovery.context;

import io.hamstring.contract.report.OffsetJump;
import java.util.ArrayDeque;
import java.util.List;

/** Keeps the latest offset jumps for the worker's report. Used by the loop thread only. */
public final class OffsetJumps {

  private static final int CAPACITY = 128;

  private final ArrayDeque<OffsetJump> jumps = new ArrayDeque<>();

  /** Adds a jump, which replaces an earlier one of the same kind and partition. */
  public void add(OffsetJump jump) {
    jumps.removeIf(
        old ->
            old.kind() == jump.kind()
                && old.partition() == jump.partition()
                && old.topic().equals(jump.topic()));
    jumps.addLast(jump);
    if (jumps.size() > CAPACITY) {
      jumps.removeFirst();
    }
  }

  public List<OffsetJump> latest() {
    return List.copyOf(jumps);
  }
}
