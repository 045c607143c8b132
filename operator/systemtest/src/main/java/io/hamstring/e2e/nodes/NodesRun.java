package io.hamstring.e2e.nodes;

import io.hamstring.api.v1alpha1.PipelineCondition;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/** Sends records while the faults happen, and then waits until the pipeline has recovered. */
final class NodesRun {

  private static final double RECORDS_PER_SECOND = 5;
  private static final Duration STEP = Duration.ofMillis(100);

  /**
   * The time limit for the pipeline's recovery. It must exceed twelve minutes, because the {@code
   * RepeatedMembershipLoss} condition stays true that long after its cause has ended.
   */
  private static final double MAX_RECOVERY_SECONDS = 780;

  /**
   * How long the pipeline must stay healthy, with all expected outputs received and no extra
   * output, before the run ends.
   */
  private static final double CALM_SECONDS = 10;

  private static final double MIN_STALL_SECONDS = 3;

  private final PaymentTraffic traffic;
  private final FaultRunner faults;
  private final Supplier<List<PipelineCondition>> status;
  private final DoubleSupplier clock;
  private final SpanRecorder waits = new SpanRecorder();
  private final SpanRecorder conditions = new SpanRecorder();

  /**
   * How long records waited for their output, in seconds, by send time. A record is entered only
   * while it is the oldest record without an output.
   */
  private final NavigableMap<Double, Double> waitsSinceSending = new TreeMap<>();

  NodesRun(
      PaymentTraffic traffic,
      FaultRunner faults,
      Supplier<List<PipelineCondition>> status,
      DoubleSupplier clock) {
    this.traffic = traffic;
    this.faults = faults;
    this.status = status;
    this.clock = clock;
  }

  /** Like {@link #run}, but waits only for the outputs, and not until all conditions have ended. */
  List<String> measure(double seconds) throws IOException {
    disturb(seconds);
    double deadline = now() + MAX_RECOVERY_SECONDS;
    while (!traffic.isComplete() && now() < deadline && !hasFailed()) {
      step();
    }
    return problems(List.of());
  }

  /**
   * The longest time in seconds from sending a record to its output, among the records sent during
   * this fault or shortly before it.
   */
  double longestWait(Span fault) {
    return waitsSinceSending.subMap(fault.from() - MIN_STALL_SECONDS, fault.to()).values().stream()
        .reduce(0.0, Math::max);
  }

  private void disturb(double seconds) throws IOException {
    while ((now() < seconds || !faults.isDone()) && !hasFailed()) {
      sendDueRecords();
      step();
    }
  }

  /**
   * Runs the faults and waits for recovery, stopping at the first wrong output. Returns all
   * problems found.
   */
  List<String> run(double seconds) throws IOException {
    disturb(seconds);
    double deadline = now() + MAX_RECOVERY_SECONDS;
    // Keep sending, because a stage's new version needs records to pass its canary trial.
    while (!conditions.open().isEmpty() && now() < deadline && !hasFailed()) {
      sendDueRecords();
      step();
    }
    double calmSince = now();
    while (now() - calmSince < CALM_SECONDS && now() < deadline && !hasFailed()) {
      step();
      if (!traffic.isComplete() || !conditions.open().isEmpty()) {
        calmSince = now();
      }
    }
    return problems(conditions.open());
  }

  private void sendDueRecords() {
    while (traffic.sent() < now() * RECORDS_PER_SECOND) {
      traffic.send();
    }
  }

  private void step() throws IOException {
    traffic.read(STEP);
    faults.advanceTo(now());
    traffic.oldestWaiting().stream()
        .mapToDouble(payment -> (payment - 1) / RECORDS_PER_SECOND)
        .forEach(sentAt -> waitsSinceSending.put(sentAt, now() - sentAt));
    var since = traffic.waitingSince();
    waits.sample(now(), since.isEmpty() ? Map.of() : Map.of(since.toString(), ""));
    conditions.sample(now(), Timeline.unusual(status.get()));
  }

  private boolean hasFailed() {
    return !traffic.problems().isEmpty() || !faults.problems().isEmpty();
  }

  private List<String> problems(List<Span> notCleared) {
    var problems = new ArrayList<>(traffic.problems());
    problems.addAll(faults.problems());
    if (!hasFailed()) {
      if (!traffic.isComplete()) {
        problems.add("some outputs are missing");
      }
      notCleared.forEach(span -> problems.add("not cleared: " + Timeline.describe(span)));
    }
    timeline()
        .unreportedStalls()
        .forEach(
            stall -> problems.add("without its cause in a condition: " + Timeline.describe(stall)));
    return problems;
  }

  Timeline timeline() {
    var stalls =
        waits.all().stream()
            .filter(wait -> wait.seconds() >= MIN_STALL_SECONDS)
            .map(
                wait ->
                    new Span("stall", wait.from(), wait.to(), Math.round(wait.seconds()) + " s"))
            .toList();
    return new Timeline(faults.spans(now()), stalls, conditions.all());
  }

  private double now() {
    return clock.getAsDouble();
  }
}
