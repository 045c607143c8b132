package io.hamstring.operator.stage.runtime;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.hamstring.contract.report.Tolerance;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.ReservedPodNames;
import io.hamstring.operator.spec.Wiring;
import io.hamstring.operator.stage.OutputHistory;
import io.hamstring.operator.stage.RolloutHistory;
import io.hamstring.operator.stage.StageRequest;
import io.hamstring.operator.stage.VersionState;
import io.hamstring.operator.telemetry.LiveStage;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.StagePod;
import io.hamstring.operator.telemetry.TelemetryConfig;
import io.hamstring.operator.telemetry.TimeReports;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reduces a snapshot to what the planner needs to know about one stage. */
record LiveStageReader(TelemetryConfig config) {

  /** The window over which a stage's dead-lettered and skipped records are counted. */
  private static final Duration FAILURE_WINDOW = Duration.ofMinutes(5);

  /**
   * The brokers, consumer group and topics in the worker configuration of a pod template; empty if
   * that configuration no longer exists.
   */
  private static Optional<Wiring> wiringOf(PipelineSnapshot snapshot, PodTemplateSpec template) {
    return snapshot.objects().settingsOf(template.getSpec()).map(Wiring::of);
  }

  /**
   * The former name of a renamed stage, which is recognized by its consumer group. The result is
   * empty once the stage under the former name no longer holds the proven version.
   */
  static Optional<String> predecessorOf(
      PipelineSnapshot snapshot, Pipeline pipeline, PipelineStage stage) {
    var names = pipeline.stages().stream().map(PipelineStage::name).toList();
    var history = snapshot.historyOf(stage.name());
    if (history.isPresent() || snapshot.deploymentOf(stage.name()).isPresent()) {
      return history.map(RolloutHistory::predecessor).filter(name -> !names.contains(name));
    }
    return snapshot.objects().deployments().stream()
        .filter(
            other ->
                wiringOf(snapshot, other.getSpec().getTemplate())
                    .filter(wiring -> wiring.group().equals(stage.group()))
                    .isPresent())
        .map(other -> other.getMetadata().getLabels().get(ReservedPodNames.COMPONENT))
        .filter(name -> !names.contains(name))
        .filter(
            name -> snapshot.historyOf(name).filter(LiveStageReader::hasNoProvenVersion).isEmpty())
        .sorted()
        .findFirst();
  }

  private static boolean hasNoProvenVersion(RolloutHistory history) {
    return history.state() == VersionState.FIRST || history.predecessor() != null;
  }

  LiveStage read(PipelineSnapshot snapshot, StageInputs inputs, StageRequest request) {
    var pipeline = inputs.pipeline();
    var predecessor = inputs.predecessor();
    var proven = inputs.proven();
    var now = snapshot.now();
    var own = snapshot.deploymentOf(request.name());
    var earlier = predecessor.flatMap(snapshot::deploymentOf);
    var earlierHistory = predecessor.flatMap(snapshot::historyOf);
    var window = snapshot.windowOf(request.name());
    var maxAge = config.thresholds(pipeline).maxReportAge();
    return new LiveStage(
        pipeline.namespace(),
        own.map(
            live ->
                live.describe(
                    live.version().equals(request.version())
                        ? Optional.of(request.wiring())
                        : wiringOf(snapshot, live.template()),
                    proven.map(ProvenTemplate::template))),
        Stream.concat(own.stream(), earlier.stream())
            .flatMap(
                live ->
                    live
                        .pods(pod -> window.flatMap(seen -> poll(seen.latest(), pod, maxAge, now)))
                        .stream())
            .toList(),
        earlier.map(
            live ->
                new LiveStage.Predecessor(
                    predecessor.get(),
                    earlierHistory.map(RolloutHistory::proven).orElse(live.version()),
                    earlierHistory.map(RolloutHistory::tolerance).orElseGet(Tolerance.Unknown::new),
                    earlierHistory
                        .filter(history -> history.outputs() == OutputHistory.USUAL)
                        .isPresent(),
                    live.describe(Optional.empty(), Optional.empty()))),
        proven.map(ProvenTemplate::fallback),
        window.map(LiveStageReader::kafka));
  }

  static Optional<StagePod.Poll> poll(
      StageObservation seen, String pod, Duration maxAge, Instant now) {
    return seen.workers().stream()
        .filter(worker -> worker.pod().equals(pod))
        .findFirst()
        .map(
            worker -> {
              var report =
                  Optional.ofNullable(worker.report())
                      .filter(_ -> worker.hasFreshReport(now, maxAge));
              var paced = new TimeReports(List.of(worker)).paced();
              var withLag =
                  report.stream()
                      .flatMap(fresh -> fresh.partitions().stream())
                      .map(Partition::of)
                      .filter(owned -> seen.lagOf(owned).toOptional().orElse(0) > 0)
                      .filter(owned -> !paced.contains(owned))
                      .map(Partition::toString)
                      .findFirst();
              var hasAnswered = report.isPresent() && worker.hasNewReport();
              return new StagePod.Poll(worker.ready(), report, withLag, hasAnswered);
            });
  }

  static LiveStage.Kafka kafka(ObservationWindow window) {
    var latest = window.latest();
    var counted =
        window.counters().minus(window.sampleAt(latest.at().minus(FAILURE_WINDOW)).counters());
    return new LiveStage.Kafka(
        latest.cluster().isReachable(), counted.provenRecordsIn(), counted.provenPoisonRecords());
  }
}
