package io.hamstring.kafka;

import io.hamstring.contract.StageType;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Builds the settings of a worker for tests. The stage is called {@code copy}. */
public record TestWorkerSettings(
    String bootstrapServers,
    GroupProtocol protocol,
    String group,
    List<String> inputs,
    List<String> outputs,
    Timeouts timeouts,
    String className,
    Map<String, String> consumerConfig,
    Map<String, String> producerConfig,
    Map<String, Object> config,
    OnPoison onPoison) {

  /** Timeouts that never expire during a test, even on a slow machine. */
  public static final Timeouts LONG_TIMEOUTS =
      new Timeouts(
          Duration.ofMinutes(5),
          Duration.ofMinutes(10),
          Duration.ofMinutes(10),
          Duration.ofSeconds(20),
          Duration.ofSeconds(30),
          Duration.ofSeconds(30),
          Duration.ofSeconds(20));

  public static TestWorkerSettings readingFrom(
      String bootstrapServers, GroupProtocol protocol, String... inputs) {
    return new TestWorkerSettings(
        bootstrapServers,
        protocol,
        "group-of-" + inputs[0] + "-" + protocol.id(),
        List.of(inputs),
        List.of(),
        LONG_TIMEOUTS,
        null,
        Map.of(),
        Map.of(),
        Map.of(),
        OnPoison.DEFAULT);
  }

  public TestWorkerSettings withGroup(String otherGroup) {
    return new TestWorkerSettings(
        bootstrapServers,
        protocol,
        otherGroup,
        inputs,
        outputs,
        timeouts,
        className,
        consumerConfig,
        producerConfig,
        config,
        onPoison);
  }

  public TestWorkerSettings withBootstrapServers(String servers) {
    return new TestWorkerSettings(
        servers,
        protocol,
        group,
        inputs,
        outputs,
        timeouts,
        className,
        consumerConfig,
        producerConfig,
        config,
        onPoison);
  }

  public TestWorkerSettings withDeadLetterTopic(String topic) {
    return new TestWorkerSettings(
        bootstrapServers,
        protocol,
        group,
        inputs,
        outputs,
        timeouts,
        className,
        consumerConfig,
        producerConfig,
        config,
        new OnPoison(onPoison.maxAttempts(), topic, onPoison.then()));
  }

  public TestWorkerSettings writingTo(String... topics) {
    return copy(List.of(topics), timeouts, className, consumerConfig, producerConfig, config);
  }

  public TestWorkerSettings withTimeouts(Timeouts others) {
    return copy(outputs, others, className, consumerConfig, producerConfig, config);
  }

  public TestWorkerSettings withProcessor(Class<?> processor) {
    return copy(outputs, timeouts, processor.getName(), consumerConfig, producerConfig, config);
  }

  public TestWorkerSettings withConsumer(Map<String, String> settings) {
    return copy(outputs, timeouts, className, settings, producerConfig, config);
  }

  public TestWorkerSettings withProducer(Map<String, String> settings) {
    return copy(outputs, timeouts, className, consumerConfig, settings, config);
  }

  public TestWorkerSettings withConfig(String key, String value) {
    return copy(outputs, timeouts, className, consumerConfig, producerConfig, Map.of(key, value));
  }

  private TestWorkerSettings copy(
      List<String> newOutputs,
      Timeouts newTimeouts,
      String newClassName,
      Map<String, String> newConsumerConfig,
      Map<String, String> newProducerConfig,
      Map<String, Object> newConfig) {
    return new TestWorkerSettings(
        bootstrapServers,
        protocol,
        group,
        inputs,
        newOutputs,
        newTimeouts,
        newClassName,
        newConsumerConfig,
        newProducerConfig,
        newConfig,
        onPoison);
  }

  public WorkerSettings settings() {
    return builder().build();
  }

  /** Returns a builder with these settings, for changes that this record does not offer. */
  public WorkerSettingsBuilder builder() {
    return new WorkerSettingsBuilder()
        .pipeline("dns")
        .name("copy")
        .group(group)
        .inputs(inputs)
        .outputs(outputs.stream().map(topic -> new Output(topic, StageType.CUSTOM)).toList())
        .className(className)
        .onPoison(onPoison)
        .config(config)
        .bootstrapServers(bootstrapServers)
        .groupProtocol(protocol)
        .consumerConfig(consumerConfig)
        .producerConfig(producerConfig)
        .timeouts(timeouts)
        .audit(new Audit(true, null));
  }

  /** The first incarnation of a pod. */
  public static Incarnation incarnation(String pod) {
    return new Incarnation("ns", "dns", "copy", pod, 1);
  }
}
