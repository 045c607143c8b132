package io.hamstring.dns;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.dns.monitoring.MonitoredProcessor;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.BuiltInStageProvider;
import io.hamstring.support.StageEnvironment;
import java.util.Set;

/** Provides HAMSTRING's six stages. */
public final class DnsStageProvider implements BuiltInStageProvider {

  @Override
  public Set<StageType> types() {
    return Set.of(
        StageType.LOGSERVER,
        StageType.COLLECTOR,
        StageType.PREFILTER,
        StageType.INSPECTOR,
        StageType.DETECTOR,
        StageType.ALERTER);
  }

  @Override
  public StageProcessor<?> create(Stage stage, StageEnvironment environment) {
    var processor = new DnsStageFactory(stage).checked().apply(environment);
    var topics = environment.monitoringTopics();
    return topics.isEnabled()
        ? new MonitoredProcessor<>(
            processor, stage.type(), stage.topicName(), topics, environment.clock())
        : processor;
  }

  @Override
  public void check(Stage stage) {
    new DnsStageFactory(stage).checked();
  }

  @Override
  public boolean writesMonitoringRows() {
    return true;
  }
}
