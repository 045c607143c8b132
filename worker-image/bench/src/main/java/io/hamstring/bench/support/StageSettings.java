package io.hamstring.bench.support;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.KafkaSecurity;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.Kafka;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.BuiltInStageProvider;
import io.hamstring.support.StageEnvironment;
import io.hamstring.support.WritableMonitoringTopics;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;

/** Creates the settings and processors of the stages that are measured. */
public final class StageSettings {

  private static final Clock CLOCK =
      Clock.fixed(InputBatches.START.plus(Duration.ofDays(1)), ZoneOffset.UTC);

  private StageSettings() {}

  /** The settings of a worker, with the default timeouts and batch sizes. */
  public static WorkerSettings of(String servers, Stage stage, Audit audit) {
    return of(servers, stage, audit, Map.of());
  }

  public static WorkerSettings of(
      String servers, Stage stage, Audit audit, Map<String, String> producerConfig) {
    return new WorkerSettings(
        "ns",
        "dns",
        stage,
        new Kafka(
            servers,
            GroupProtocol.CONSUMER,
            OffsetReset.EARLIEST,
            KafkaSecurity.NONE,
            Map.of(),
            producerConfig),
        Timeouts.DEFAULT,
        BatchSettings.defaults(),
        BatchLimits.NONE,
        audit,
        null);
  }

  /** A stage with one thread that is named after its type. */
  public static Stage stage(
      StageType type,
      String group,
      String input,
      Map<String, Object> config,
      List<Output> outputs) {
    return stage(type, group, List.of(input), config, outputs);
  }

  public static Stage stage(
      StageType type,
      String group,
      List<String> inputs,
      Map<String, Object> config,
      List<Output> outputs) {
    return new Stage(
        type.id(),
        type,
        type.id(),
        group,
        inputs,
        outputs,
        null,
        1,
        OnPoison.DEFAULT,
        config,
        false);
  }

  /** A stage with one thread that runs a user's class, and is named after its group. */
  public static Stage custom(Class<?> processor, String group, String input, String output) {
    return custom(processor.getName(), group, input, output, Map.of());
  }

  /** The same with a configuration. {@code processor} is a class name, or null for a sidecar. */
  public static Stage custom(
      String processor, String group, String input, String output, Map<String, Object> config) {
    return new Stage(
        group,
        StageType.CUSTOM,
        group,
        group,
        List.of(input),
        List.of(new Output(output, StageType.CUSTOM)),
        processor,
        1,
        OnPoison.DEFAULT,
        config,
        false);
  }

  /**
   * A built-in stage for {@link InputBatches}. The cast is safe because callers only pass back the
   * state that the stage returned.
   */
  @SuppressWarnings("unchecked")
  public static StageProcessor<Object> processor(
      StageType type, Map<String, Object> config, Output... outputs) {
    var environment = new StageEnvironment(CLOCK, Path.of(""), new WritableMonitoringTopics(null));
    return (StageProcessor<Object>)
        BuiltInStageProvider.of(type, StageSettings.class.getClassLoader())
            .create(stage(type, "group", "in", config, List.of(outputs)), environment);
  }
}
