package io.hamstring.bench.sink;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.support.StageSettings;
import io.hamstring.bench.support.WorkerJvm;
import io.hamstring.bench.support.WorkerProcess;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.MonitoringTopics;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The backlog and the worker of one measurement of the sink.
 *
 * @param url the URL of ClickHouse
 * @param database a new database for the tables
 */
record SinkRun(BenchBroker kafka, Path folder, String url, String database) {

  static final String LOGS = MonitoringTopics.of("server_logs");
  static final String PASSWORD = "benchmark";

  private static final int THREADS = 2;
  private static final String ROW =
      """
      {"message_id":"%1$s","timestamp_in":"2025-06-01 12:00:00.250000",\
      "message_text":"text of %1$s"}\
      """;

  /** Creates the topic, and writes rows with different IDs. */
  void writeBacklog(int partitions, int rowsPerPartition) {
    kafka.createTopic(LOGS, partitions);
    kafka.write(
        partitions * rowsPerPartition,
        i -> new ProducerRecord<>(LOGS, i % partitions, null, ROW.formatted(i).getBytes(UTF_8)));
  }

  /** Starts a sink, with {@code more} in its configuration. */
  WorkerProcess startWorker(Map<String, Object> more, WorkerJvm jvm) throws IOException {
    Files.writeString(folder.resolve("password"), PASSWORD);
    var config = new HashMap<>(more);
    config.put("url", url);
    config.put("database", database);
    config.put("passwordFile", "password");
    config.put("batchTimeout", "200ms");
    var stage =
        new Stage(
            "monitoring",
            StageType.MONITORING,
            "monitoring",
            "sinks-of-" + database,
            List.of(LOGS),
            List.of(),
            null,
            THREADS,
            OnPoison.DEFAULT,
            config,
            false);
    return WorkerProcess.start(
        jvm,
        folder.resolve("sink"),
        StageSettings.of(kafka.servers(), stage, Audit.OFF),
        Map.of(WorkerPodConstants.SECRETS_DIR, folder.toAbsolutePath().toString()));
  }
}
