package io.hamstring.worker.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hamstring.broker.PostgresServer;
import io.hamstring.contract.settings.FormatSettings;
import io.hamstring.formats.RecordedRegistry;
import io.hamstring.kafka.TestKafka;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records that are just within the limits as JSON, in all partitions of a default sql worker. */
@Tag("nightly")
class LargeRecordsTest {

  private static final String DATABASE = "postgres";
  private static final int ITEMS = 900_000;
  private static final int RECORDS = 2 * SqlWorkers.CONCURRENCY;

  /** The union is there for the warning. */
  private static final String SCHEMA =
      """
    [{"type": "record", "name": "Series", "fields": [
       {"name": "unit", "type": "string"},
       {"name": "points", "type": {"type": "array", "items":
         {"type": "record", "name": "Point", "fields": [{"name": "at", "type": "int"}]}}}]},
     {"type": "record", "name": "Gap", "fields": []}]""";

  private static final String STATEMENT =
      """
    INSERT INTO series SELECT :typeName, :value.unit, :value.points.899999.at,
      json_array_length(:value.points), octet_length(:value::text) WHERE :value::text IS NOT NULL""";

  @Test
  void theyFitADefaultPod(@TempDir Path folder) throws Exception {
    assumeTrue(PostgresServer.programs().isPresent(), "PostgreSQL is not installed");
    try (var kafka = TestKafka.start(folder.resolve("broker"));
        var registry = new RecordedRegistry();
        var database = new PostgresServer(SqlWorkers.PASSWORD).with("fsync", "off")) {
      database.start();
      database.query(
          DATABASE, "CREATE TABLE series (type text, unit text, last int, points int, bytes int)");
      var topic = kafka.createTopic(SqlWorkers.CONCURRENCY);
      send(kafka, topic, series(registry.add("AVRO", SCHEMA)));
      var formats = new FormatSettings(registry.settings(), false, true, List.of(), List.of());

      try (var worker =
          new SqlWorkers(folder, kafka, database).of(DATABASE, topic, STATEMENT, formats).start()) {
        await()
            .atMost(Duration.ofMinutes(3))
            .pollInterval(Duration.ofSeconds(1))
            .until(
                () ->
                    !worker.process().isAlive()
                        || database.query(DATABASE, "TABLE series").lines().count() >= RECORDS);

        assertThat(worker.output()).doesNotContain("OutOfMemoryError");
        assertThat(database.query(DATABASE, "TABLE series").lines())
            .hasSize(RECORDS)
            .containsOnly("Series|€|0|900000|8100025");
        assertThat(worker.report().at("/diagnostics/warnings/0").asText()).contains("mapping: v2");
      }
    }
  }

  /** The euro sign doubles the memory of the JSON as a string. */
  private static byte[] series(int id) {
    var branchUnitAndCount = HexFormat.of().parseHex("00" + "06e282ac" + "c0ee6d");
    return ByteBuffer.allocate(5 + branchUnitAndCount.length + ITEMS + 1)
        .put((byte) 0)
        .putInt(id)
        .put(branchUnitAndCount)
        .array();
  }

  private static void send(TestKafka kafka, String topic, byte[] value) {
    var settings = Map.<String, Object>of("bootstrap.servers", kafka.broker().bootstrapServers());
    try (var producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (int i = 0; i < RECORDS; i++) {
        producer.send(new ProducerRecord<>(topic, i % SqlWorkers.CONCURRENCY, null, value));
      }
    }
  }
}
