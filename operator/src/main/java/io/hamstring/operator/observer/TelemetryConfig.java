package io.hamstring.operator.observer;

import io.hamstring.contract.StageType;
import io.hamstring.operator.fencing.StageFencingConfig;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.standby.StageStandbyConfig;
import io.hamstring.operator.symptom.SymptomThresholds;
import io.hamstring.operator.symptom.TimeScale;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.runtime.KafkaCluster;
import io.hamstring.operator.telemetry.runtime.PipelinePollConfig;
import io.hamstring.operator.telemetry.runtime.PipelinePollConfig.StagePollConfig;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Derives the settings for polling, fencing and symptoms from a pipeline.
 *
 * @param timeScale shortens debounce times in tests and demonstrations
 */
public record TelemetryConfig(Duration pollInterval, TimeScale timeScale) {

  /** A report stays valid for at least this long, so that a few missed polls do not matter. */
  private static final Duration MIN_REPORT_MAX_AGE = Duration.ofSeconds(30);

  /** How long lost, skipped and invalid records count. */
  private static final Duration RECENT = Duration.ofMinutes(10);

  // transaction.abort.timed.out.transaction.cleanup.interval.ms plus the time for a rebalance.
  private static final Duration ABORT_DELAY = Duration.ofSeconds(20);

  private static final Set<StageType> STATEFUL = Set.of(StageType.DETECTOR, StageType.ALERTER);

  public static PipelineKey keyOf(Pipeline pipeline) {
    return new PipelineKey(pipeline.namespace(), pipeline.name());
  }

  /**
   * @param isApplied whether the spec was applied; else the operator creates no topics
   */
  public PipelinePollConfig pollConfig(Pipeline pipeline, boolean isApplied) {
    var key = keyOf(pipeline);
    return new PipelinePollConfig(
        key,
        clusterOf(pipeline),
        pipeline.kafka().groupProtocol(),
        pipeline.timeouts().transaction(),
        isApplied && pipeline.createTopics() ? pipeline.topics() : List.of(),
        pipeline.stages().stream().map(stage -> pollConfig(key, pipeline, stage)).toList());
  }

  public static KafkaCluster clusterOf(Pipeline pipeline) {
    return KafkaCluster.seenFrom(
        pipeline.namespace(),
        pipeline.kafka().bootstrapServers(),
        pipeline.access().operatorClient());
  }

  public static List<StageFencingConfig> fencingConfig(Pipeline pipeline) {
    return pipeline.stages().stream()
        .map(
            stage ->
                new StageFencingConfig(
                    keyOf(pipeline).stage(stage.name()),
                    stage.group(),
                    stage.objectName() + "-",
                    pipeline.timeouts().session(),
                    pipeline.fencing(),
                    stage.keepsStandbys()))
        .toList();
  }

  /** The stages with standby workers; none without the token for their roles. */
  public static List<StageStandbyConfig> standbyConfig(
      Pipeline pipeline, Optional<String> roleToken) {
    return roleToken.stream()
        .flatMap(
            token ->
                pipeline.stages().stream()
                    .filter(PipelineStage::keepsStandbys)
                    .map(
                        stage ->
                            new StageStandbyConfig(
                                keyOf(pipeline).stage(stage.name()),
                                stage.objectName(),
                                stage.standby(),
                                token)))
        .toList();
  }

  private StagePollConfig pollConfig(PipelineKey key, Pipeline pipeline, PipelineStage stage) {
    return new StagePollConfig(
        key.stage(stage.name()),
        stage.group(),
        pipeline.kafka().offsetReset(),
        stage.inputTopics(),
        outputs(stage),
        thresholds(pipeline).longestWindow(),
        STATEFUL.contains(stage.type()));
  }

  private static List<String> outputs(PipelineStage stage) {
    return Stream.concat(
            stage.outputTopics().stream(),
            Stream.of(
                stage.settings().stage().onPoison().deadLetterTopic(),
                stage.settings().audit().topic()))
        .filter(Objects::nonNull)
        .toList();
  }

  public SymptomThresholds thresholds(Pipeline pipeline) {
    var timeouts = pipeline.timeouts();
    var missed = pollInterval.multipliedBy(3);
    var fresh = timeScale.scaled(MIN_REPORT_MAX_AGE);
    return new SymptomThresholds(
        pipeline.alerts(),
        timeouts.session().plus(timeouts.transaction()).plus(timeScale.scaled(ABORT_DELAY)),
        timeouts.maxPollInterval(),
        missed.compareTo(fresh) > 0 ? missed : fresh,
        timeScale.scaled(RECENT));
  }
}
