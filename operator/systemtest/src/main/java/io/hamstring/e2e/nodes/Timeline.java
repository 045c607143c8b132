package io.hamstring.e2e.nodes;

import io.hamstring.api.v1alpha1.PipelineCondition;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The faults, stalls and status conditions of a run.
 *
 * @param stalls the periods in which the same record remained the oldest one without an output
 * @param conditions the periods in which a condition differed from its value in a healthy pipeline
 */
record Timeline(List<Span> faults, List<Span> stalls, List<Span> conditions) {

  private static final String HEALTHY = "Healthy";
  private static final Set<String> NORMALLY_TRUE = Set.of("Ready", HEALTHY, "SpecValid");
  private static final String SUSPENDED = "Suspended";
  private static final double MAX_UNREPORTED_SECONDS = 60;

  /** The names of the conditions that are not as in a healthy pipeline, with their messages. */
  static Map<String, String> unusual(List<PipelineCondition> conditions) {
    var messages = new HashMap<String, String>();
    for (var condition : conditions) {
      var usual = NORMALLY_TRUE.contains(condition.type) ? "True" : "False";
      // Many conditions become Unknown at once, and Healthy=Unknown represents them all. So show
      // Unknown only for the conditions that are normally True, such as Healthy.
      var isShown = NORMALLY_TRUE.contains(condition.type) || !"Unknown".equals(condition.status);
      if (isShown && (!usual.equals(condition.status) || SUSPENDED.equals(condition.reason))) {
        messages.put(
            "%s=%s (%s)".formatted(condition.type, condition.status, condition.reason),
            condition.message);
      }
    }
    return messages;
  }

  /**
   * The stalls that lasted longer than a minute, and whose cause no status condition reported
   * during that first minute.
   */
  List<Span> unreportedStalls() {
    return stalls.stream()
        .filter(stall -> stall.seconds() > MAX_UNREPORTED_SECONDS)
        .filter(stall -> !isReported(stall))
        .toList();
  }

  /**
   * Whether a status condition explained the stall within its first minute. The condition must show
   * a suspension, or be a plausible effect of an injected fault. Faults from the minute before the
   * stall count too, because their effects can outlast them.
   */
  private boolean isReported(Span stall) {
    var deadline = stall.from() + MAX_UNREPORTED_SECONDS;
    var firstMinute = new Span("", stall.from(), deadline, "");
    var around = new Span("", stall.from() - MAX_UNREPORTED_SECONDS, deadline, "");
    var causes =
        faults.stream().filter(around::overlaps).map(fault -> Fault.ofId(fault.name())).toList();
    return conditions.stream()
        .filter(firstMinute::overlaps)
        .anyMatch(
            condition ->
                condition.name().endsWith("(" + SUSPENDED + ")")
                    || causes.stream().anyMatch(fault -> fault.isReportedBy(typeOf(condition))));
  }

  static String typeOf(Span condition) {
    return condition.name().split("=")[0];
  }

  /** All spans in the order of their beginnings. */
  List<Span> all() {
    return Stream.of(faults, stalls, conditions)
        .flatMap(List::stream)
        .sorted(Comparator.comparingDouble(Span::from))
        .toList();
  }

  static String describe(Span span) {
    return String.format(
        Locale.ROOT,
        "%4.0f to %4.0f s  %s: %s",
        span.from(),
        span.to(),
        span.name(),
        span.detail());
  }
}
