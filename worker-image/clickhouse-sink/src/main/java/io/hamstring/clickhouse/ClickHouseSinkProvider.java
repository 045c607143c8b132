package io.hamstring.clickhouse;

import io.hamstring.contract.StageType;
import io.hamstring.contract.names.MonitoringTopics;
import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.SettingProblem;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.BuiltInStageProvider;
import io.hamstring.support.StageEnvironment;
import java.util.LinkedHashSet;
import java.util.Set;

/** Provides the monitoring stage. */
public final class ClickHouseSinkProvider implements BuiltInStageProvider {

  @Override
  public Set<StageType> types() {
    return Set.of(StageType.MONITORING);
  }

  @Override
  public StageProcessor<?> create(Stage stage, StageEnvironment environment) {
    return new ClickHouseSinkProcessor(settingsOf(stage), environment.secretsFolder());
  }

  @Override
  public void check(Stage stage) {
    settingsOf(stage);
  }

  private static ClickHouseSinkProcessor.Settings settingsOf(Stage stage) {
    var problems = new LinkedHashSet<SettingProblem>();
    if (!stage.outputs().isEmpty()) {
      problems.add(
          new SettingProblem(
              "outputs", "a monitoring stage writes to ClickHouse only; remove the outputs"));
    }
    for (var topic : stage.inputs()) {
      if (MonitoringTopics.tableOf(topic).isEmpty()) {
        problems.add(
            new SettingProblem(
                "inputs",
                "%s is not a monitoring topic; valid topics are %s"
                    .formatted(topic, String.join(", ", MonitoringTopics.all()))));
      }
    }
    var config = ConfigSection.at("config", stage.config(), problems);
    var settings = ClickHouseSinkProcessor.Settings.of(config);
    config.rejectUnknownKeys();
    if (!problems.isEmpty()) {
      throw new InvalidSettingsException(problems);
    }
    return settings;
  }
}
