package io.hamstring.bench.sql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.hamstring.bench.candidate.ClientSettings;
import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.support.StageSettings;
import io.hamstring.bench.support.WorkerJvm;
import io.hamstring.bench.support.WorkerProcess;
import io.hamstring.broker.PostgresServer;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.jdbc.JdbcSink;
import io.hamstring.jdbc.stage.SqlStageProvider;
import io.hamstring.kafka.ExactlyOnceProcessor;
import io.hamstring.support.StageEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Copies one backlog into an empty table, in different ways. Each run has its own group, and checks
 * that the table has each record once.
 *
 * @param pool of connections to {@link #DATABASE}
 */
public record SqlRuns(
    BenchBroker broker,
    PostgresServer server,
    DataSource pool,
    Path folder,
    int records,
    int batchSize) {

  public static final String DATABASE = "postgres";
  public static final String PASSWORD = "benchmark";

  static final String TOPIC = "payments";
  private static final int PARTITIONS = 6;
  static final Duration TIMEOUT = Duration.ofMinutes(10);

  /** The result of a run. Two results are comparable if their batches have about the same size. */
  public record Speed(double rowsPerSecond, int rowsPerBatch) {}

  /** Creates the table and the backlog, whose values have about 100 bytes. */
  public void prepare() {
    server.query(DATABASE, "CREATE TABLE payments (payment text)");
    broker.createTopic(TOPIC, PARTITIONS);
    var note = "x".repeat(70);
    broker.write(
        records,
        i -> {
          var value = "{\"number\": " + i + ", \"note\": \"" + note + "\"}";
          return new ProducerRecord<>(TOPIC, i % PARTITIONS, null, value.getBytes(UTF_8));
        });
  }

  /** Copies the backlog with the {@code JdbcSink} of Hamstring's library, and returns the speed. */
  public Speed sink(String group) throws IOException {
    var inserts = new TimedInserts(records);
    var processor =
        ExactlyOnceProcessor.builder(broker.servers(), group)
            .from(TOPIC)
            .stateFolder(folder.resolve(group))
            .startBatches(JdbcSink.ofBatches(pool, inserts).withBatchSize(batchSize));
    try (processor) {
      await().atMost(TIMEOUT).until(inserts::isDone);
    }
    checkAndEmptyTable();
    return inserts.speed();
  }

  /** The speed of a consumer that commits its offsets in the background. */
  public Speed plain(String group, ClientSettings clients, int rowsPerBatch) throws SQLException {
    var properties = new HashMap<String, Object>(clients.consumer());
    properties.put("bootstrap.servers", broker.servers());
    properties.put("group.id", group);
    properties.put("auto.offset.reset", "earliest");
    properties.put("max.poll.records", batchSize);
    var inserts = new TimedInserts(records);
    var batches = new FullBatches(rowsPerBatch, records);
    var bytes = new ByteArrayDeserializer();
    try (var consumer = new KafkaConsumer<>(properties, bytes, bytes);
        var connection = pool.getConnection()) {
      connection.setAutoCommit(false);
      consumer.subscribe(List.of(TOPIC));
      while (!inserts.isDone()) {
        // Like the sink, write one partition per transaction.
        for (var batch : batches.add(consumer.poll(Duration.ofMillis(100)))) {
          inserts.insert(batch, connection);
          connection.commit();
        }
      }
    }
    checkAndEmptyTable();
    return inserts.speed();
  }

  /** The rows per second of the built-in stage, with these options in its URL. */
  public double builtInStage(String group, String options) throws IOException {
    var environment = new StageEnvironment(Clock.systemUTC(), folder, null);
    var processor =
        ExactlyOnceProcessor.builder(broker.servers(), group)
            .from(TOPIC)
            .stateFolder(folder.resolve(group))
            .startBatches(new SqlStageProvider().create(stage(group, options), environment));
    double rowsPerSecond;
    try (processor) {
      long first = awaitPassed(group, records / 10);
      long startedAt = System.nanoTime();
      rowsPerSecond = (awaitPassed(group, records) - first) * 1e9 / (System.nanoTime() - startedAt);
    }
    checkAndEmptyTable();
    return rowsPerSecond;
  }

  private long awaitPassed(String group, long offsets) {
    return await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(20))
        .until(() -> passed(group), passed -> passed >= offsets);
  }

  private long passed(String group) throws SQLException {
    try (var connection = pool.getConnection();
        var query =
            connection.prepareStatement(
                "SELECT sum(next_offset) FROM hamstring_offsets WHERE group_id = ?")) {
      query.setString(1, group);
      try (var row = query.executeQuery()) {
        return row.next() ? row.getLong(1) : 0;
      }
    }
  }

  private Stage stage(String group, String options) throws IOException {
    Files.writeString(folder.resolve("password"), PASSWORD);
    var config =
        Map.<String, Object>of(
            "url",
            server.url(DATABASE) + options,
            "username",
            PostgresServer.USER,
            "passwordFile",
            "password",
            "batchSize",
            batchSize,
            "statement",
            "INSERT INTO payments VALUES (:value.number || :value.note)");
    return StageSettings.stage(StageType.SQL, group, TOPIC, config, List.of());
  }

  /** The peak memory of a worker in a default pod that runs the built-in stage, in MiB. */
  public long builtInStageMemory(String group) throws IOException {
    var stage = stage(group, "");
    try (var worker =
        WorkerProcess.start(
            WorkerJvm.DEFAULT_POD,
            folder.resolve(group),
            StageSettings.of(broker.servers(), stage, Audit.OFF),
            Map.of(WorkerPodConstants.SECRETS_DIR, folder.toString()))) {
      await()
          .atMost(TIMEOUT)
          .failFast("the worker has ended", () -> !worker.isAlive())
          .until(() -> broker.committedRecords(group) == records);
      checkAndEmptyTable();
      return worker.peakResidentKibibytes() >> 10;
    }
  }

  void checkAndEmptyTable() {
    var counts =
        server.query(
            DATABASE,
            "SELECT count(*), count(DISTINCT payment) FROM payments; TRUNCATE payments; CHECKPOINT");
    if (!counts.equals(records + "|" + records)) {
      throw new IllegalStateException(
          "the table has " + counts + " rows and different rows, not " + records);
    }
  }
}
