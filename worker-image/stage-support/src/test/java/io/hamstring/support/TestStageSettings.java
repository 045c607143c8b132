package io.hamstring.support;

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
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;

/**
 * Creates the settings and the processor of a stage named {@code x} that reads the topic {@code
 * in}.
 */
public final class TestStageSettings {

  /** One day after the first record of {@link TestRecords}. */
  public static final Clock CLOCK =
      Clock.fixed(Instant.ofEpochMilli(TestRecords.START).plusSeconds(86_400), ZoneOffset.UTC);

  private TestStageSettings() {}

  @SuppressWarnings("unchecked")
  public static StageProcessor<Object> processor(
      StageType type, Map<String, Object> config, Output... outputs) {
    var environment = new StageEnvironment(CLOCK, Path.of(""), new WritableMonitoringTopics(null));
    return (StageProcessor<Object>)
        BuiltInStageProvider.of(type, TestStageSettings.class.getClassLoader())
            .create(of(type, null, config, outputs).stage(), environment);
  }

  public static WorkerSettings of(
      StageType type, String className, Map<String, Object> config, Output... outputs) {
    return new WorkerSettings(
        "security",
        "dns",
        new Stage(
            "x",
            type,
            "X-name",
            "hamstring_security_dns_x",
            List.of("in"),
            List.of(outputs),
            className,
            1,
            OnPoison.DEFAULT,
            config,
            false),
        new Kafka(
            "localhost:9092",
            GroupProtocol.CONSUMER,
            OffsetReset.EARLIEST,
            KafkaSecurity.NONE,
            Map.of(),
            Map.of()),
        Timeouts.DEFAULT,
        BatchSettings.defaults(),
        BatchLimits.NONE,
        Audit.OFF,
        null);
  }
}
