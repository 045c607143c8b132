package io.hamstring.operator.status;

import io.hamstring.contract.settings.SortSettings;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.SortedChains;
import io.hamstring.operator.symptom.ChainEvidence;
import io.hamstring.operator.symptom.ChainEvidence.Stop;
import io.hamstring.operator.symptom.TimeHistory;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.PublishedTime;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TimeReports;
import io.hamstring.operator.telemetry.TimerCounts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * What the operator knows about the event time of the stages in a pipeline's sorted chains.
 * Immutable. It is empty for a pipeline without a {@code sort} stage.
 */
public record ChainHistory(Map<String, Member> members) {

  public static final ChainHistory NONE = new ChainHistory(Map.of());

  /**
   * One stage of a chain.
   *
   * @param window the polls that the evidence describes; empty before the first one
   * @param delay how far the stage's time is behind; empty if it is unknown
   * @param lateRecords the recent late records of a sort; empty if no worker reports them
   */
  public record Member(
      Optional<ObservationWindow> window,
      ChainEvidence evidence,
      Optional<Duration> delay,
      OptionalLong lateRecords) {

    public Optional<TimerCounts> timers() {
      return window.map(ObservationWindow::latest).flatMap(TimerCounts::in);
    }
  }

  public Optional<Member> memberOf(String stage) {
    return Optional.ofNullable(members.get(stage));
  }

  /**
   * @param recent how long late records count
   */
  ChainHistory afterObservation(
      Pipeline pipeline, List<StageWorkerStatus> workers, TelemetryStore store, Duration recent) {
    var chains = SortedChains.of(pipeline);
    var stages = chains.members();
    if (stages.isEmpty()) {
      return NONE;
    }
    var stopped =
        workers.stream()
            .filter(StageWorkerStatus::isStopped)
            .collect(Collectors.toMap(StageWorkerStatus::stage, StageWorkerStatus::phase));
    var windows = new HashMap<String, Optional<ObservationWindow>>();
    stages.forEach(
        stage -> windows.put(stage.name(), store.of(PipelineKey.of(pipeline).stage(stage.name()))));
    var next = new HashMap<String, Member>();
    for (var stage : stages) {
      var window = windows.get(stage.name());
      var published = timeOf(stage, windows);
      var stop =
          Optional.ofNullable(stopped.get(stage.name()))
              .map(phase -> pipeline.isSuspended(stage) ? Stop.SUSPENDED : stopIn(phase));
      var before =
          memberOf(stage.name()).map(one -> one.evidence().history()).orElse(TimeHistory.EMPTY);
      var evidence =
          new ChainEvidence(
              stage.inputTopics(),
              sortSettings(stage),
              waitingSorts(stage, chains, stopped),
              upstreamTimes(stage, chains, windows),
              stop,
              published.map(time -> before.plus(time, stop.isPresent())).orElse(before));
      var late =
          window
              .filter(
                  seen -> SortedChains.isSort(stage) && TimeReports.in(seen.latest()).areReported())
              .map(
                  seen ->
                      OptionalLong.of(
                          seen.countersAfter(seen.latest().at().minus(recent)).lateRecords()))
              .orElse(OptionalLong.empty());
      next.put(
          stage.name(),
          new Member(window, evidence, published.flatMap(PublishedTime::delay), late));
    }
    return new ChainHistory(Map.copyOf(next));
  }

  private static Stop stopIn(StagePhase phase) {
    return switch (phase) {
      case STOPPED_FOR_REPLAY -> Stop.REPLAY;
      case WAITING_FOR_OFFSETS -> Stop.MISSING_OFFSETS;
      default -> Stop.NO_REPLICAS;
    };
  }

  private static Optional<PublishedTime> timeOf(
      PipelineStage stage, Map<String, Optional<ObservationWindow>> windows) {
    return windows
        .getOrDefault(stage.name(), Optional.empty())
        .map(window -> new PublishedTime(window.latest(), stage.inputTopics()));
  }

  private static Optional<SortSettings> sortSettings(PipelineStage stage) {
    return SortedChains.isSort(stage)
        ? Optional.of(SortSettings.of(stage.settings().stage().config()))
        : Optional.empty();
  }

  /**
   * A stage that runs counts even if its sorts are stopped, because its slowest partition paces the
   * others. A removed sort does not wait for itself, because it writes its buffer regardless.
   */
  private static List<String> waitingSorts(
      PipelineStage stage, SortedChains chains, Map<String, StagePhase> stopped) {
    var sorts = new ArrayList<>(chains.sortsDownstreamOf(stage));
    if (SortedChains.isSort(stage) && !stage.isDraining()) {
      sorts.addFirst(stage);
    }
    return sorts.stream()
        .map(PipelineStage::name)
        .filter(sort -> !stopped.containsKey(sort) || !stopped.containsKey(stage.name()))
        .toList();
  }

  private static Map<String, Optional<Instant>> upstreamTimes(
      PipelineStage stage, SortedChains chains, Map<String, Optional<ObservationWindow>> windows) {
    var times = new HashMap<String, Optional<Instant>>();
    for (var topic : stage.inputTopics()) {
      chains
          .writerOf(topic)
          .ifPresent(
              writer -> times.put(topic, timeOf(writer, windows).flatMap(PublishedTime::ofStage)));
    }
    return times;
  }
}
