package io.hamstring.support;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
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
    return new WorkerSettingsBuilder()
        .namespace("security")
        .pipeline("dns")
        .name("x")
        .type(type)
        .topicName("X-name")
        .group("hamstring_security_dns_x")
        .outputs(List.of(outputs))
        .className(className)
        .config(config)
        .build();
  }
}
