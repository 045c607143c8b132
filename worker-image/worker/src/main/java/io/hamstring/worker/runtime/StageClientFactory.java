package io.hamstring.worker.runtime;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.recovery.client.ClientFactory;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.GroupMembership;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.OutputRecordRejectedException;
import io.hamstring.recovery.client.ProducerClient;
import io.hamstring.recovery.client.RebalanceListener;
import io.hamstring.recovery.client.TransactionAdmin;
import io.hamstring.recovery.runtime.ProcessorPreparation;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.WritableMonitoringTopics;
import io.hamstring.worker.replay.DeadLetterReplay;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/**
 * Prepares the stage's processor before the worker joins its consumer group, and keeps problems
 * with monitoring topics away from the data: a monitoring topic that does not exist, or that made a
 * transaction fail, gets no more rows.
 *
 * @param monitoringTopics receive rows of this stage; may be none
 */
record StageClientFactory(
    ClientFactory clientFactory,
    StageProcessor<?> processor,
    WritableMonitoringTopics monitoringTopics,
    DeadLetterReplay deadLetters,
    SortedInputCheck sortedInput)
    implements ClientFactory {

  @Override
  public ConsumerClient openConsumer(RebalanceListener listener) {
    prepare();
    return deadLetters.decorate(clientFactory.openConsumer(listener));
  }

  @Override
  public ConsumerClient prepareConsumer() {
    prepare();
    return deadLetters.decorate(clientFactory.prepareConsumer());
  }

  private void prepare() {
    ProcessorPreparation.prepare(processor);
    sortedInput.require(processor);
    monitoringTopics.refresh(this::topicIsKnownToExist);
  }

  private boolean topicIsKnownToExist(String topic) {
    try {
      return clientFactory.topicExists(topic);
    } catch (KafkaCallException unknown) {
      return false;
    }
  }

  @Override
  public ChangelogReader changelogReader() {
    return clientFactory.changelogReader();
  }

  @Override
  public ProducerClient openProducer() {
    return new MonitoringAwareOutput(clientFactory.openProducer(), monitoringTopics);
  }

  @Override
  public Optional<Incarnation> renewIncarnation() {
    return clientFactory.renewIncarnation();
  }

  @Override
  public List<WorkerProblem> writeProblems() {
    return Stream.concat(clientFactory.writeProblems().stream(), deadLetters.problems().stream())
        .toList();
  }

  @Override
  public void offerAllAssignors() {
    clientFactory.offerAllAssignors();
  }

  @Override
  public boolean topicExists(String topic) {
    return clientFactory.topicExists(topic);
  }

  private record MonitoringAwareOutput(
      ProducerClient producerClient, WritableMonitoringTopics monitoringTopics)
      implements ProducerClient {

    @Override
    public void beginTransaction() {
      producerClient.beginTransaction();
    }

    @Override
    public void send(OutputRecord record) {
      disableTopicOnFailure(() -> producerClient.send(record));
    }

    @Override
    public void sendOffsets(
        Map<Partition, CommittedOffset> offsets, GroupMembership groupMembership) {
      disableTopicOnFailure(() -> producerClient.sendOffsets(offsets, groupMembership));
    }

    @Override
    public void flush() {
      disableTopicOnFailure(producerClient::flush);
    }

    @Override
    public boolean await(Semaphore signal, Duration timeout) {
      return producerClient.await(signal, timeout);
    }

    @Override
    public void commitTransaction() {
      disableTopicOnFailure(producerClient::commitTransaction);
    }

    private void disableTopicOnFailure(Runnable call) {
      try {
        call.run();
      } catch (OutputRecordRejectedException rejected) {
        if (!monitoringTopics.isMonitoringTopic(rejected.topic())) {
          throw rejected;
        }
        // The source record of the monitoring row is not at fault and must still be processed.
        monitoringTopics.disableNamedIn(rejected.topic() + ": " + rejected.getMessage());
        throw new KafkaCallException(FailureKind.TRANSPORT_LOST, rejected.getMessage(), rejected);
      } catch (KafkaCallException failed) {
        boolean isTopicProblem =
            failed.kind() == FailureKind.NOT_AUTHORIZED
                || failed.kind() == FailureKind.TOPIC_MISSING;
        if (isTopicProblem
            && monitoringTopics.disableNamedIn(String.valueOf(failed.getMessage()))) {
          throw new KafkaCallException(FailureKind.TRANSPORT_LOST, failed.getMessage(), failed);
        }
        throw failed;
      }
    }

    @Override
    public void abortTransaction() {
      producerClient.abortTransaction();
    }

    @Override
    public Optional<TransactionAdmin> transactionAdmin() {
      return producerClient.transactionAdmin();
    }

    @Override
    public void close(Duration timeout) {
      producerClient.close(timeout);
    }
  }
}
