package io.hamstring.worker.process;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.recovery.client.ClientFactory;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.GroupMembership;
import io.hamstring.recovery.client.ProducerClient;
import io.hamstring.recovery.client.RebalanceListener;
import io.hamstring.recovery.client.TransactionAdmin;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.worker.config.ConfigFile;
import io.hamstring.worker.runtime.PodEnvironment;
import io.hamstring.worker.runtime.WorkerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;

/**
 * A real worker that hangs in its third transaction, after sending the offsets and before the
 * commit. It creates a marker file when it hangs, so that a test can kill it there.
 */
public final class HangBeforeCommitMain {

  public static final String REACHED = "HAMSTRING_TEST_REACHED";

  private HangBeforeCommitMain() {}

  public static void main(String[] arguments) {
    var variables = System.getenv();
    WorkerSettings settings =
        ConfigFile.load(ConfigFile.defaultPath(variables), variables).settings();
    var reached = Path.of(variables.get(REACHED));
    new WorkerProcess(
            settings,
            new PodEnvironment(variables),
            Clock.systemUTC(),
            clientFactory -> new HangingCluster(clientFactory, reached))
        .run();
  }

  private record HangingCluster(ClientFactory real, Path reached) implements ClientFactory {

    @Override
    public void offerAllAssignors() {
      real.offerAllAssignors();
    }

    @Override
    public ConsumerClient openConsumer(RebalanceListener listener) {
      return real.openConsumer(listener);
    }

    @Override
    public ConsumerClient prepareConsumer() {
      return real.prepareConsumer();
    }

    @Override
    public ChangelogReader changelogReader() {
      return real.changelogReader();
    }

    @Override
    public Optional<Incarnation> renewIncarnation() {
      return real.renewIncarnation();
    }

    @Override
    public boolean topicExists(String topic) {
      return real.topicExists(topic);
    }

    @Override
    public List<WorkerProblem> writeProblems() {
      return real.writeProblems();
    }

    @Override
    public ProducerClient openProducer() {
      return new HangingOutput(real.openProducer(), reached);
    }
  }

  private static final class HangingOutput implements ProducerClient {

    private final ProducerClient real;
    private final Path reached;
    private int commits;

    HangingOutput(ProducerClient real, Path reached) {
      this.real = real;
      this.reached = reached;
    }

    @Override
    public void beginTransaction() {
      real.beginTransaction();
    }

    @Override
    public void send(OutputRecord record) {
      real.send(record);
    }

    @Override
    public void sendOffsets(
        Map<Partition, CommittedOffset> offsets, GroupMembership groupMembership) {
      real.sendOffsets(offsets, groupMembership);
    }

    @Override
    public void commitTransaction() {
      if (++commits < 3) {
        real.commitTransaction();
        return;
      }
      try {
        Files.writeString(reached, "between the offsets and the commit");
        new CountDownLatch(1).await();
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      } catch (InterruptedException ended) {
        Thread.currentThread().interrupt();
      }
    }

    @Override
    public void abortTransaction() {
      real.abortTransaction();
    }

    @Override
    public void flush() {
      real.flush();
    }

    @Override
    public boolean await(Semaphore signal, Duration timeout) {
      return false;
    }

    @Override
    public Optional<TransactionAdmin> transactionAdmin() {
      return real.transactionAdmin();
    }

    @Override
    public void close(Duration timeout) {
      real.close(timeout);
    }
  }
}
