package io.hamstring.recovery.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.recovery.client.ClientFactory;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.GroupMembership;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.client.ProducerClient;
import io.hamstring.recovery.client.RebalanceListener;
import io.hamstring.recovery.client.TransactionAdmin;
import io.hamstring.recovery.partition.InFlightBatch;
import io.hamstring.recovery.simulation.SimulatedRecord;
import io.hamstring.stage.Batch;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class TransactionalWriterTest {

  private static final Partition IN = new Partition("in", 0);

  private final List<String> calls = new ArrayList<>();
  private String failing = "";
  private Runnable onFirstSend = () -> {};
  private Map<Partition, CommittedOffset> sentOffsets = Map.of();
  private final TransactionalWriter writer =
      new TransactionalWriter(new AuditTrail("stage", Audit.OFF));

  @Test
  void offsetsAreSentBeforeRecords() {
    writer.openProducer(new RecordingClient());

    writer.write(transaction());

    assertThat(calls).containsExactly("begin", "offsets", "send", "commit");
  }

  @Test
  void addedBatchesAreSentWithTheirOffsets() {
    writer.openProducer(new RecordingClient());
    var transaction = transaction();
    onFirstSend = () -> assertThat(add(transaction, 1)).isTrue();

    writer.write(transaction);

    assertThat(calls).containsExactly("begin", "offsets", "send", "send", "offsets", "commit");
    assertThat(sentOffsets.get(IN).position()).isEqualTo(Position.at(2));
    assertThat(add(transaction, 2)).isFalse();
  }

  @Test
  void aProducerIsUnusableAfterAFailedAbort() {
    writer.openProducer(new RecordingClient());
    failing = "offsets";
    assertThatThrownBy(() -> writer.write(transaction())).isInstanceOf(KafkaCallException.class);
    failing = "abort";
    assertThatThrownBy(writer::abortOpenTransaction).isInstanceOf(KafkaCallException.class);
    calls.clear();

    assertThatThrownBy(() -> writer.write(transaction()))
        .isInstanceOfSatisfying(
            KafkaCallException.class,
            failed -> assertThat(failed.kind()).isEqualTo(FailureKind.PRODUCER_LOST));
    assertThat(calls).isEmpty();

    failing = "";
    writer.openProducer(new RecordingClient());
    writer.write(transaction());
    assertThat(calls).endsWith("commit");
  }

  @Test
  void aProducerCanContinueAfterAnAbort() {
    writer.openProducer(new RecordingClient());
    failing = "offsets";
    assertThatThrownBy(() -> writer.write(transaction())).isInstanceOf(KafkaCallException.class);
    failing = "";
    writer.abortOpenTransaction();

    writer.write(transaction());

    assertThat(calls).endsWith("abort", "begin", "offsets", "send", "commit");
  }

  private void call(String name) {
    calls.add(name);
    if (name.equals(failing)) {
      throw new KafkaCallException(FailureKind.COMMIT_REFUSED, name, null);
    }
  }

  private static Transaction transaction() {
    var transaction =
        new Transaction(
            GroupCommit.DEFAULT, true, new GroupMembership("group", 1, "member", null, null), 0);
    add(transaction, 0);
    return transaction;
  }

  private static boolean add(Transaction transaction, long offset) {
    var record = new SimulatedRecord(IN, offset, new byte[0]);
    var output = new OutputRecord("out", null, null, List.of(), record, 0);
    var after = Position.at(offset + 1);
    var inFlightBatch =
        new InFlightBatch(new Batch(IN, List.of(record), ""), 1, after, false, 0, 0);
    return transaction.add(
        new ProcessedBatch(inFlightBatch, new Result.Builder().build(), List.of(output), List.of()),
        new CommittedOffset(after, ""));
  }

  private final class RecordingClient implements ClientFactory, ProducerClient {

    @Override
    public void offerAllAssignors() {}

    @Override
    public ConsumerClient openConsumer(RebalanceListener listener) {
      throw new AssertionError("the writer needs no consumer");
    }

    @Override
    public ConsumerClient prepareConsumer() {
      throw new AssertionError("the writer needs no consumer");
    }

    @Override
    public ChangelogReader changelogReader() {
      throw new UnsupportedOperationException();
    }

    @Override
    public ProducerClient openProducer() {
      return this;
    }

    @Override
    public void beginTransaction() {
      call("begin");
    }

    @Override
    public void send(OutputRecord record) {
      call("send");
      onFirstSend.run();
      onFirstSend = () -> {};
    }

    @Override
    public void sendOffsets(
        Map<Partition, CommittedOffset> offsets, GroupMembership groupMembership) {
      call("offsets");
      sentOffsets = Map.copyOf(offsets);
    }

    @Override
    public void commitTransaction() {
      call("commit");
    }

    @Override
    public void abortTransaction() {
      call("abort");
    }

    @Override
    public Optional<Incarnation> renewIncarnation() {
      return Optional.empty();
    }

    @Override
    public boolean topicExists(String topic) {
      return true;
    }

    @Override
    public List<WorkerProblem> writeProblems() {
      return List.of();
    }

    @Override
    public void flush() {}

    @Override
    public boolean await(Semaphore signal, Duration timeout) {
      return false;
    }

    @Override
    public Optional<TransactionAdmin> transactionAdmin() {
      return Optional.empty();
    }

    @Override
    public void close(Duration timeout) {
      call("close");
    }
  }
}
