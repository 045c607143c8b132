package io.hamstring.time;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.RepartitionSettings;
import io.hamstring.contract.settings.SortSettings;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.BuiltInStageProvider;
import io.hamstring.support.StageEnvironment;
import java.util.Set;

/** Provides the {@code repartition} and {@code sort} stages to the worker. */
public final class TimeStageProvider implements BuiltInStageProvider {

  @Override
  public Set<StageType> types() {
    return Set.of(StageType.REPARTITION, StageType.SORT);
  }

  @Override
  public StageProcessor<?> create(Stage stage, StageEnvironment environment) {
    if (stage.type() == StageType.REPARTITION) {
      return new RepartitionProcessor(stage);
    }
    if (stage.formats().usesRegistry()) {
      throw new InvalidSettingsException(
          "schema_registry: a sort stage forwards keys and values unchanged; remove it");
    }
    return new SortProcessor(
        SortSettings.of(stage.config()), stage.outputTopics(_ -> true), environment.clock());
  }

  @Override
  public void check(Stage stage) {
    if (stage.type() == StageType.REPARTITION) {
      RepartitionSettings.of(stage.config(), stage.inputs());
    } else {
      SortSettings.of(stage.config());
    }
  }
}
