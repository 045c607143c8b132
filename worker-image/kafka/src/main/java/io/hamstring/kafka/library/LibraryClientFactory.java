package io.hamstring.kafka.library;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.kafka.factory.KafkaClientFactory;
import io.hamstring.kafka.membership.RestartCounter;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.RebalanceListener;
import io.hamstring.recovery.runtime.ProcessorPreparation;
import io.hamstring.stage.StageProcessor;
import io.micrometer.core.instrument.MeterRegistry;

/**
 * Creates the Kafka clients of an application that uses the library, and prepares the processor
 * before each group join.
 */
final class LibraryClientFactory extends KafkaClientFactory {

  private final StageProcessor<?> processor;
  private final Runnable beforeJoin;

  LibraryClientFactory(
      WorkerSettings settings,
      Incarnation incarnation,
      RestartCounter restarts,
      MeterRegistry metrics,
      StageProcessor<?> processor,
      Runnable beforeJoin) {
    super(settings, incarnation, restarts, metrics);
    this.processor = processor;
    this.beforeJoin = beforeJoin;
    fenceDepartedInstances();
    offerInputLog(processor);
  }

  @Override
  public ConsumerClient openConsumer(RebalanceListener listener) {
    ProcessorPreparation.prepare(processor);
    beforeJoin.run();
    return super.openConsumer(listener);
  }
}
