package io.hamstring.operator.condition;

import java.util.Set;

/**
 * The condition types that summarize a pipeline, such as {@code Ready}. This class also holds the
 * reasons of these conditions that other code reads.
 */
public final class SummaryNames {

  public static final String READY = "Ready";
  public static final String HEALTHY = "Healthy";
  public static final String PROGRESSING = "Progressing";
  public static final String STALLED = "Stalled";
  public static final String SPEC_VALID = "SpecValid";

  static final Set<String> TYPES = Set.of(READY, HEALTHY, PROGRESSING, STALLED, SPEC_VALID);

  // The reasons of the {@code Progressing} condition. The other summary conditions use some of them
  // too.
  public static final String SETTLED = "Settled";
  public static final String ROLLOUT_IN_PROGRESS = "RolloutInProgress";
  public static final String ROLLOUT_FAILED = "RolloutFailed";
  public static final String SPEC_INVALID = "SpecInvalid";
  public static final String PAUSED = "Paused";
  public static final String DRAINING = "Draining";
  public static final String REPLAYING = "Replaying";

  private SummaryNames() {}
}
