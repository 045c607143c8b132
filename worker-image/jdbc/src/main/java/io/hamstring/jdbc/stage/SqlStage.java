package io.hamstring.jdbc.stage;

import com.zaxxer.hikari.HikariDataSource;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.jdbc.JdbcBatchWriter;
import io.hamstring.jdbc.JdbcSink;
import io.hamstring.jdbc.dialect.Dialect;
import io.hamstring.jdbc.dialect.SqlFailures;
import io.hamstring.jdbc.offsets.SinkTables;
import io.hamstring.jdbc.transaction.Transaction;
import io.hamstring.jdbc.transaction.TransactionProviders;
import io.hamstring.stage.Batch;
import io.hamstring.stage.DeliveryGap;
import io.hamstring.stage.InputLog;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.OffsetStoringProcessor;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.internal.StageInitializer;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The stage of type {@code sql}: a {@link JdbcSink} with a pool of its own. */
final class SqlStage implements OffsetStoringProcessor, StageInitializer.Adapter {

  private static final Logger LOG = LoggerFactory.getLogger(JdbcSink.class);

  private final HikariDataSource pool;
  private final JdbcBatchWriter writer;
  private final JdbcSink sink;
  private final NewGroupGuard newGroup;
  private volatile InputLog inputLog;

  SqlStage(Stage stage, SqlStageSettings settings, HikariDataSource pool, JdbcBatchWriter writer) {
    this.pool = pool;
    this.writer = writer;
    this.newGroup =
        new NewGroupGuard(stage, pool, SinkTables.named(settings.tablePrefix()).offsets());
    this.sink =
        JdbcSink.ofBatches(pool, writer)
            .withSeparateDataSource()
            .withBatchSize(settings.batchSize())
            .withTimeout(settings.timeout())
            .withTablePrefix(settings.tablePrefix());
  }

  @Override
  public void init(StageContext context) {
    init(context, LookupTables.NONE);
  }

  @Override
  public void init(StageContext context, LookupTables tables) {
    if (TransactionProviders.lacksStarter()) {
      LOG.warn(
          "{}; write only through the writer's connection",
          TransactionProviders.RISK_WITHOUT_STARTER);
    }
    sink.init(context, tables);
  }

  /**
   * Creates the sink's tables if they are missing. Also validates the configured statement, so that
   * an error is reported before the first record arrives, and runs the {@link NewGroupGuard}.
   */
  @Override
  public void prepare() throws ProcessorUnavailableException {
    sink.prepare();
    try {
      if (writer instanceof StatementWriter statement) {
        Transaction.run(pool, Dialect.CHECK_TIMEOUT, statement::countParameters);
      }
      newGroup.check(inputLog);
    } catch (SQLException failure) {
      throw SqlFailures.unavailable(failure);
    }
  }

  @Override
  public void useInputLog(InputLog log) {
    inputLog = log;
    sink.useInputLog(log);
  }

  @Override
  public Result<Void> process(Batch batch, Void state) throws Exception {
    return sink.process(batch, state);
  }

  @Override
  public PartialResult<Void> processUntilFailure(Batch batch, Void state)
      throws ProcessorUnavailableException, InterruptedException {
    return sink.processUntilFailure(batch, state);
  }

  @Override
  public PartialResult<Void> processUntilStopped(
      Batch batch, Void state, BooleanSupplier shouldStop) throws Exception {
    return sink.processUntilStopped(batch, state, shouldStop);
  }

  @Override
  public Optional<String> findLostDeliveries(List<InputPosition> positions)
      throws ProcessorUnavailableException {
    return sink.findLostDeliveries(positions);
  }

  @Override
  public List<DeliveryGap> findGaps(List<InputPosition> positions)
      throws ProcessorUnavailableException {
    return sink.findGaps(positions);
  }

  @Override
  public Optional<String> findTruncatedLogs(
      List<InputPosition> positions, Supplier<Map<Partition, Long>> highWatermarks)
      throws ProcessorUnavailableException {
    return sink.findTruncatedLogs(positions, highWatermarks);
  }

  @Override
  public Optional<Integer> batchSize() {
    return sink.batchSize();
  }

  @Override
  public void close() {
    try (pool) {
      sink.close();
    }
  }
}
