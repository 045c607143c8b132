package io.hamstring.operator.telemetry.runtime;

import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.spec.RequiredTopic;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a pipeline that polling needs.
 *
 * @param managedTopics topics that the operator creates; empty if it must not create any
 */
public record PipelinePollConfig(
    PipelineKey key,
    KafkaCluster kafkaCluster,
    GroupProtocol groupProtocol,
    Duration transactionTimeout,
    List<RequiredTopic> managedTopics,
    List<StagePollConfig> stages) {

  Set<StageKey> stageKeys() {
    return stages.stream().map(StagePollConfig::key).collect(Collectors.toSet());
  }

  /**
   * The part of a stage that polling needs.
   *
   * @param outputs output topics, including the dead-letter and audit topics
   * @param windowLength how long the stage's history must be
   * @param stateful whether the stage is known to have a state store before its workers report one
   */
  public record StagePollConfig(
      StageKey key,
      String group,
      OffsetReset offsetReset,
      List<String> inputs,
      List<String> outputs,
      Duration windowLength,
      boolean stateful) {

    /** A stage that is not known to have a state store. */
    public StagePollConfig(
        StageKey key,
        String group,
        OffsetReset offsetReset,
        List<String> inputs,
        List<String> outputs,
        Duration windowLength) {
      this(key, group, offsetReset, inputs, outputs, windowLength, false);
    }

    Set<String> topics() {
      return Stream.concat(inputs.stream(), outputs.stream())
          .collect(Collectors.toCollection(LinkedHashSet::new));
    }
  }
}
