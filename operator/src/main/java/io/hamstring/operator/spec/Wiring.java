package io.hamstring.operator.spec;

import io.hamstring.contract.settings.WorkerSettings;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How a version is connected to Kafka: its brokers, consumer group, and input and output topics.
 */
public record Wiring(Set<String> brokers, String group, Set<String> inputs, Set<String> outputs) {

  public static Wiring of(WorkerSettings settings) {
    var stage = settings.stage();
    return new Wiring(
        ExclusiveResources.brokersOf(settings.kafka(), settings.namespace()),
        stage.group(),
        Set.copyOf(stage.inputs()),
        stage.outputs().stream().map(WorkerSettings.Output::topic).collect(Collectors.toSet()));
  }

  /**
   * Why a version with this wiring cannot replace a version with the {@code other} wiring; empty if
   * it can.
   */
  public Optional<String> differenceFrom(Wiring other) {
    if (Collections.disjoint(brokers, other.brokers)) {
      return Optional.of("it uses different bootstrap servers");
    }
    return group.equals(other.group) && inputs.equals(other.inputs) && outputs.equals(other.outputs)
        ? Optional.empty()
        : Optional.of("it uses a different group, inputs or outputs");
  }
}
