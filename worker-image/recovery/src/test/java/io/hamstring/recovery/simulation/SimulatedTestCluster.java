package io.hamstring.recovery.simulation;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.conformance.TestCluster;
import io.hamstring.stage.Partition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The simulated cluster for the conformance tests. */
final class SimulatedTestCluster implements TestCluster {

  private final RebalanceProtocol rebalanceProtocol;
  final SimulatedKafka kafka;
  private final List<SimulatedClientFactory> clients = new ArrayList<>();
  private int topics;

  SimulatedTestCluster(RebalanceProtocol rebalanceProtocol) {
    this.rebalanceProtocol = rebalanceProtocol;
    this.kafka = SimulatedKafka.empty(1, rebalanceProtocol);
  }

  @Override
  public TestWorker worker(
      String name, long restart, TestTimeouts testTimeouts, List<String> inputs) {
    kafka.transactionTimeout(testTimeouts.transaction());
    var incarnation = new Incarnation("ns", "pipe", "stage", name, restart);
    var client = kafka.client(incarnation, inputs);
    clients.add(client);
    return new TestWorker(incarnation, client);
  }

  /** Records arrive at once. */
  @Override
  public void awaitArrival(Partition partition) {}

  @Override
  public void advanceTime(Duration time) {
    clients.forEach(SimulatedClientFactory::heartbeat);
    kafka.advanceTime(time);
  }

  @Override
  public boolean acceptsOlderEpochs() {
    return rebalanceProtocol == RebalanceProtocol.CONSUMER;
  }

  @Override
  public boolean isEager() {
    return rebalanceProtocol == RebalanceProtocol.EAGER;
  }

  @Override
  public String createTopic(int partitions) {
    return topic(partitions, Integer.MAX_VALUE);
  }

  @Override
  public String createTopicWithRecordLimit(int maxRecordBytes) {
    return topic(1, maxRecordBytes);
  }

  private String topic(int partitions, int maxRecordBytes) {
    var name = "topic-" + ++topics;
    kafka.create(name, partitions, maxRecordBytes);
    return name;
  }

  @Override
  public void recreateTopic(String topic) {
    kafka.recreateTopic(topic);
  }

  @Override
  public void addPartitions(String topic, int partitions) {
    kafka.addPartitions(topic, partitions);
  }

  @Override
  public void write(Partition partition, String... values) {
    kafka.write(partition, List.of(values));
  }

  @Override
  public void writeBatch(Partition partition, String... values) {
    write(partition, values);
  }

  @Override
  public void corruptBatch(Partition partition, long offset, long endOffset) {
    kafka.corrupt(partition, offset, endOffset);
  }

  @Override
  public OpenTransaction writeInOpenTransaction(Partition partition, String... values) {
    long transaction = kafka.beginWrite(partition, List.of(values));
    return committed -> kafka.endWrite(partition, transaction, committed);
  }

  @Override
  public void deleteRecordsBefore(Partition partition, long offset) {
    kafka.deleteRecordsBefore(partition, offset);
  }

  @Override
  public void removeStaticMember(String instanceId) {
    kafka.removeStaticMember(instanceId);
  }

  @Override
  public void fenceProducer(String transactionalId) {
    kafka.fenceProducer(transactionalId);
  }

  @Override
  public void setOffset(Partition partition, long offset) {
    kafka.setOffset(partition, offset);
  }

  @Override
  public List<String> values(String topic) {
    return kafka.outputs(topic).stream()
        .map(output -> new String(output.value(), StandardCharsets.UTF_8))
        .toList();
  }

  @Override
  public Optional<CommittedOffset> committedOffset(Partition partition) {
    return kafka.offset(partition);
  }

  @Override
  public void setOutage(boolean now) {
    clients.forEach(client -> client.cutOff(now));
  }

  @Override
  public void close() {}
}
