package io.hamstring.jdbc.stage;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.jdbc.JdbcBatchWriter;
import io.hamstring.jdbc.JdbcRecordWriter;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.ExtensibleStageProvider;
import io.hamstring.support.StageEnvironment;
import java.util.Set;

/** Provides the stage of type {@code sql} to the worker. It is not part of the API. */
public final class SqlStageProvider implements ExtensibleStageProvider {

  @Override
  public Set<StageType> types() {
    return Set.of(StageType.SQL);
  }

  @Override
  public StageProcessor<?> create(Stage stage, StageEnvironment environment) {
    var settings = SqlStageSettings.of(stage);
    var writer =
        new StatementWriter(
            settings.statement(),
            settings.preparesForEachBatch(),
            settings.assertUpdates() && settings.statement().isPlainUpdate());
    return create(stage, environment, writer);
  }

  @Override
  public StageProcessor<?> create(Stage stage, StageEnvironment environment, Object instance) {
    if (!(instance instanceof JdbcBatchWriter writer)) {
      throw new InvalidSettingsException(
          "className: in a stage of type sql, %s must implement %s or %s"
              .formatted(
                  stage.className(),
                  JdbcRecordWriter.class.getName(),
                  JdbcBatchWriter.class.getName()));
    }
    var settings = SqlStageSettings.of(stage);
    var pool = new ConnectionPool(settings, environment.secretsFolder()).open(stage);
    return new SqlStage(stage, settings, pool, writer);
  }

  @Override
  public void check(Stage stage) {
    SqlStageSettings.of(stage);
  }
}
