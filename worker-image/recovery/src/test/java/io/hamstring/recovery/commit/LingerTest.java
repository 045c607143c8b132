package io.hamstring.recovery.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.recovery.client.ClientFactory;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.GroupMembership;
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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/** Tests a transaction that waits for more batches. */
class LingerTest {

  private static final Partition IN = new Partition("in", 0);
  private static final long DEADLINE = 12_000_000;

  private final List<String> calls = new ArrayList<>();
  private final ArrayDeque<Runnable> whileWaiting = new ArrayDeque<>();
  private final Transaction transaction =
      new Transaction(
          GroupCommit.DEFAULT, true, new GroupMembership("g", 1, "member", null, null), 0);

  @Test
  void batchesJoinUntilTheDeadlineAndThatOfARunningBatch() {
    whileWaiting.add(() -> add(1));
    whileWaiting.add(
        () -> {
          transaction.linger.update(true, DEADLINE);
          add(2);
        });
    whileWaiting.add(() -> transaction.linger.update(false, DEADLINE));

    write();

    assertThat(calls)
        .containsExactly("offsets 1", "send", "flush", "send", "send", "offsets 3", "commit");
  }

  @Test
  void closingEndsTheWait() {
    whileWaiting.add(transaction::close);

    write();

    assertThat(calls).containsExactly("offsets 1", "send", "flush", "commit");
  }

  @Test
  void aBlockedLoopDoesNotKeepTheTransactionOpen() {
    write();

    assertThat(calls).containsExactly("offsets 1", "send", "flush", "timeout", "commit");
  }

  private void write() {
    transaction.linger.until(DEADLINE, true);
    add(0);
    var writer = new TransactionalWriter(new AuditTrail("stage", Audit.OFF));
    writer.openProducer(new WaitingClient());
    writer.write(transaction);
  }

  private void add(long offset) {
    var record = new SimulatedRecord(IN, offset, new byte[0]);
    var after = Position.at(offset + 1);
    var batch = new InFlightBatch(new Batch(IN, List.of(record)), 1, after, false, 0, 0);
    var result = new Result.Builder().output("out", null, null, record).build();
    transaction.add(
        new ProcessedBatch(batch, result, List.of(), List.of()), new CommittedOffset(after, ""));
  }

  private final class WaitingClient implements ClientFactory, ProducerClient {

    @Override
    public boolean await(Semaphore signal, Duration timeout) {
      if (signal.availablePermits() == 0 && !whileWaiting.isEmpty()) {
        whileWaiting.remove().run();
      }
      if (signal.availablePermits() == 0) {
        calls.add("timeout");
      }
      return signal.tryAcquire();
    }

    @Override
    public void flush() {
      calls.add("flush");
    }

    @Override
    public void send(OutputRecord record) {
      calls.add("send");
    }

    @Override
    public void sendOffsets(Map<Partition, CommittedOffset> offsets, GroupMembership membership) {
      calls.add("offsets " + offsets.get(IN).position().offset());
    }

    @Override
    public void commitTransaction() {
      calls.add("commit");
    }

    @Override
    public ProducerClient openProducer() {
      return this;
    }

    @Override
    public void beginTransaction() {}

    @Override
    public void abortTransaction() {}

    @Override
    public void close(Duration timeout) {}

    @Override
    public void offerAllAssignors() {}

    @Override
    public ConsumerClient openConsumer(RebalanceListener listener) {
      throw new UnsupportedOperationException();
    }

    @Override
    public ConsumerClient prepareConsumer() {
      throw new UnsupportedOperationException();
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
    public Optional<TransactionAdmin> transactionAdmin() {
      return Optional.empty();
    }

    @Override
    public ChangelogReader changelogReader() {
      throw new UnsupportedOperationException();
    }
  }
}
