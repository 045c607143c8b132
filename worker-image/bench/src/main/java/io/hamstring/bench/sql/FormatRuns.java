package io.hamstring.bench.sql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.support.StageSettings;
import io.hamstring.bench.support.WorkerJvm;
import io.hamstring.bench.support.WorkerProcess;
import io.hamstring.broker.PostgresServer;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.FormatSettings;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import io.hamstring.formats.WireFormat;
import io.hamstring.formats.registry.RegistryClient;
import io.hamstring.formats.registry.RegistryException;
import io.hamstring.formats.runtime.SchemaCache;
import io.hamstring.formats.schema.MismatchException;
import io.hamstring.support.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Copies the same payments into a table, from JSON or from Avro, with the built-in stage in a
 * default pod. A worker fetches a schema only once, so a stub with a fixed response replaces the
 * registry.
 */
public final class FormatRuns implements AutoCloseable {

  private static final int PARTITIONS = 6;
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final String SCHEMA =
      """
      {"type": "record", "name": "Payment", "fields": [
        {"name": "number", "type": "long"},
        {"name": "token", "type": {"type": "string", "logicalType": "uuid"}},
        {"name": "amount", "type": {"type": "bytes", "logicalType": "decimal", "precision": 12, "scale": 2}},
        {"name": "paid", "type": {"type": "long", "logicalType": "timestamp-millis"}},
        {"name": "note", "type": ["null", "string"]}]}""";
  private static final String STATEMENT =
      "INSERT INTO payments VALUES"
          + " (:value.number, :value.token, :value.amount, :value.paid, :value.note)";

  private final BenchBroker broker;
  private final PostgresServer server;
  private final Path folder;
  private final int records;
  private final HttpServer registry;
  private String firstChecksum;

  /** The format of the input, and the name of its topic. */
  public enum Format {
    JSON,
    AVRO
  }

  /** The speed after the first third of the records, and the worker's peak memory. */
  public record Run(double rowsPerSecond, long mebibytes) {}

  private record Progress(long committed, long nanos) {}

  public FormatRuns(BenchBroker broker, PostgresServer server, Path folder, int records)
      throws IOException {
    this.broker = broker;
    this.server = server;
    this.folder = folder;
    this.records = records;
    var answer = Json.object().put("id", 1).put("schema", SCHEMA).toString().getBytes(UTF_8);
    registry = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    registry.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
          }
        });
    registry.start();
  }

  /** Creates the table and both backlogs. */
  public void prepare() throws IOException, RegistryException, InterruptedException {
    Files.writeString(folder.resolve("password"), SqlRuns.PASSWORD);
    server.query(
        SqlRuns.DATABASE,
        "CREATE TABLE payments (number bigint, token uuid, amount numeric, paid timestamptz, note text)");
    try (var schemas = new SchemaCache(new RegistryClient(access(), _ -> ""), TIMEOUT)) {
      var schema = schemas.byId(1);
      for (var format : Format.values()) {
        broker.createTopic(format.name(), PARTITIONS);
        broker.write(
            records,
            i ->
                new ProducerRecord<>(
                    format.name(),
                    i % PARTITIONS,
                    null,
                    format == Format.AVRO ? encode(payment(i), schema) : payment(i)));
      }
    }
  }

  private static byte[] payment(int number) {
    return String.format(
            Locale.ROOT,
            "{\"number\":%d,\"token\":\"%s\",\"amount\":%d.%02d,\"paid\":\"%s\",\"note\":\"order %1$d\"}",
            number,
            new UUID(number, number),
            number % 10_000,
            number % 100,
            Instant.parse("2026-01-01T00:00:00Z").plusMillis(7L * number))
        .getBytes(UTF_8);
  }

  private static byte[] encode(byte[] json, SchemaCache.Parsed schema) {
    try {
      return WireFormat.VALUE.encode(json, schema);
    } catch (MismatchException mismatch) {
      throw new IllegalStateException(mismatch);
    }
  }

  private FormatSettings.Registry access() {
    var url = "http://127.0.0.1:" + registry.getAddress().getPort();
    return new FormatSettings.Registry(url, null, null, null, List.of(), FormatSettings.Mapping.V1);
  }

  /**
   * Copies the input with a new worker in the consumer group {@code group}. Checks that the worker
   * writes the same rows as in all other runs.
   */
  public Run run(Format format, String group) throws IOException {
    var config =
        Map.<String, Object>of(
            "url",
            server.url(SqlRuns.DATABASE),
            "username",
            PostgresServer.USER,
            "passwordFile",
            "password",
            "statement",
            STATEMENT);
    var stage =
        StageSettings.stage(StageType.SQL, group, format.name(), config, List.of())
            .withFormats(
                format == Format.AVRO
                    ? new FormatSettings(access(), false, true, List.of(), List.of())
                    : FormatSettings.NONE);
    try (var worker =
        WorkerProcess.start(
            WorkerJvm.DEFAULT_POD,
            folder.resolve(group),
            StageSettings.of(broker.servers(), stage, Audit.OFF),
            Map.of(WorkerPodConstants.SECRETS_DIR, folder.toString()))) {
      var start = awaitCommitted(worker, group, records / 3);
      var end = awaitCommitted(worker, group, records);
      long mebibytes = worker.peakResidentKibibytes() >> 10;
      checkAndEmptyTable();
      return new Run(
          (end.committed - start.committed) * 1e9 / (end.nanos - start.nanos), mebibytes);
    }
  }

  private Progress awaitCommitted(WorkerProcess worker, String group, long count) {
    return await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(50))
        .failFast("the worker has ended", () -> !worker.isAlive())
        .until(
            () -> new Progress(broker.committedRecords(group), System.nanoTime()),
            progress -> progress.committed >= count);
  }

  private void checkAndEmptyTable() {
    var checksum =
        server.query(
            SqlRuns.DATABASE,
            "SELECT count(*), count(DISTINCT number), sum(hashtext(payments::text)) FROM payments;"
                + " TRUNCATE payments; CHECKPOINT");
    firstChecksum = firstChecksum == null ? checksum : firstChecksum;
    if (!checksum.startsWith(records + "|" + records + "|") || !checksum.equals(firstChecksum)) {
      throw new IllegalStateException(
          "rows, different rows and checksum are %s; expected %d rows, as in %s"
              .formatted(checksum, records, firstChecksum));
    }
  }

  @Override
  public void close() {
    registry.stop(0);
  }
}
