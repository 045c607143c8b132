package io.hamstring.worker.sink;

import io.hamstring.clickhouse.TestClickHouse;
import io.hamstring.clickhouse.TestMonitoringRows;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.MonitoringTopics;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import io.hamstring.kafka.TestKafka;
import io.hamstring.worker.process.TestWorkerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The environment of the sink tests: workers of one group that read {@code server_logs} and {@code
 * fill_levels}. A broker can have only one such environment.
 *
 * @param url the URL of ClickHouse
 * @param database the database of the tables
 */
record SinkTestEnvironment(TestKafka kafka, Path folder, String url, String database) {

  static final String LOGS = MonitoringTopics.of("server_logs");
  static final String LEVELS = MonitoringTopics.of("fill_levels");
  static final String DEAD_LETTERS = "sink-dead-letters";

  /** Short enough to notice outages, long enough for a busy machine. */
  private static final Timeouts TIMEOUTS =
      new Timeouts(
          Duration.ofMinutes(5),
          Duration.ofSeconds(20),
          Duration.ofSeconds(30),
          Duration.ofSeconds(10),
          Duration.ofSeconds(15),
          Duration.ofSeconds(30),
          Duration.ofSeconds(20));

  String group() {
    return "sinks-of-" + database;
  }

  /** Creates a sink worker that is not started. */
  TestWorkerProcess worker(String pod, Map<String, Object> more) throws IOException {
    return worker(pod, more, 3);
  }

  /**
   * Creates a sink worker that is not started.
   *
   * @param attempts how many crashes at the same record make it a poison record
   */
  TestWorkerProcess worker(String pod, Map<String, Object> more, int attempts) throws IOException {
    var secrets = Files.createDirectories(folder.resolve("secrets"));
    if (!Files.exists(secrets.resolve("password"))) {
      Files.writeString(secrets.resolve("password"), TestClickHouse.PASSWORD);
    }
    var config = new HashMap<String, Object>();
    config.put("url", url);
    config.put("database", database);
    config.put("passwordFile", "password");
    config.put("operationTimeout", "2s");
    config.put("batchTimeout", "200ms");
    config.putAll(more);
    var stage =
        new WorkerSettingsBuilder()
            .name("monitoring")
            .type(StageType.MONITORING)
            .group(group())
            .inputs(List.of(LEVELS, LOGS))
            .concurrency(2)
            .onPoison(new OnPoison(attempts, DEAD_LETTERS, OnPoison.Then.STOP))
            .config(config)
            .buildStage();
    return TestWorkerProcess.of(pod, folder, settings(stage, null))
        .withVariable(WorkerPodConstants.SECRETS_DIR, secrets.toAbsolutePath().toString());
  }

  /** Creates a logserver that writes monitoring rows; it is not started. */
  TestWorkerProcess logserver(String pod, String in, String out) throws IOException {
    var stage =
        new WorkerSettingsBuilder()
            .name("logserver")
            .type(StageType.LOGSERVER)
            .group("group-of-" + in)
            .inputs(List.of(in))
            .outputs(List.of(new Output(out, StageType.COLLECTOR)))
            .onPoison(new OnPoison(3, DEAD_LETTERS, OnPoison.Then.STOP))
            .buildStage();
    return TestWorkerProcess.of(pod, folder, settings(stage, ""));
  }

  private WorkerSettings settings(Stage stage, String monitoringTopicPrefix) {
    return new WorkerSettingsBuilder()
        .pipeline("dns")
        .bootstrapServers(kafka.broker().bootstrapServers())
        .timeouts(TIMEOUTS)
        .monitoringTopicPrefix(monitoringTopicPrefix)
        .build()
        .with(stage);
  }

  /** Writes {@code count} rows to each partition, with ids starting at {@code from}. */
  void write(int partitions, int from, int count) {
    for (int partition = 0; partition < partitions; partition++) {
      var rows = new String[count];
      for (int i = 0; i < count; i++) {
        rows[i] = TestMonitoringRows.serverLog(partition + "-" + (from + i));
      }
      kafka.write(LOGS, partition, rows);
    }
  }
}
