package io.hamstring.worker.formats;

import io.hamstring.broker.PostgresServer;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.FormatSettings;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.TestWorkerSettings;
import io.hamstring.worker.process.TestWorkerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Creates workers of sql stages, with the memory of a default pod and without dead letters. */
record SqlWorkers(Path folder, TestKafka kafka, PostgresServer server) {

  static final String PASSWORD = "secret";
  static final int CONCURRENCY = 4;

  /** The stage has the name of its database. */
  TestWorkerProcess of(String database, String topic, String statement, FormatSettings formats)
      throws IOException {
    Files.writeString(folder.resolve("password"), PASSWORD);
    var config =
        Map.<String, Object>of(
            "url",
            server.url(database),
            "username",
            PostgresServer.USER,
            "passwordFile",
            "password",
            "statement",
            statement);
    var stage =
        new WorkerSettingsBuilder()
            .name(database)
            .type(StageType.SQL)
            .group(database)
            .inputs(List.of(topic))
            .concurrency(CONCURRENCY)
            .config(config)
            .buildStage();
    var settings =
        TestWorkerSettings.readingFrom(
                kafka.broker().bootstrapServers(), GroupProtocol.CLASSIC, topic)
            .settings()
            .with(stage.withFormats(formats));
    return TestWorkerProcess.of(database, folder, settings)
        .withVariable(WorkerPodConstants.SECRETS_DIR, folder.toString());
  }
}
