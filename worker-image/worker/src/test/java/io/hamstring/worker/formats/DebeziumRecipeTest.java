package io.hamstring.worker.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hamstring.broker.PostgresServer;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual's procedure refuses what a connector with other settings sends. */
@Tag("slow")
class DebeziumRecipeTest {

  private static final String DATABASE = "postgres";
  private static final String ROW = "1|it's|||||";

  private static PostgresServer server;

  @BeforeAll
  static void start() throws IOException {
    assumeTrue(PostgresServer.programs().isPresent(), "PostgreSQL is not installed");
    server = new PostgresServer("secret").with("fsync", "off");
    server.start();
    server.query(
        DATABASE,
        "CREATE TABLE customers (id int PRIMARY KEY, story text, tags text[], photo bytea, pause interval, scores int[], friends uuid[]);"
            + DebeziumManual.block("CREATE PROCEDURE"));
    apply(
        """
        {"op": "r", "source": {}, "after": {"id": 1, "story": "it's", "tags": null}}""");
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      server.close();
    }
  }

  private static void apply(String value) throws IOException {
    server.query(
        DATABASE,
        DebeziumManual.statement()
            .replace(":key", "'{\"id\": 1}'")
            .replace(":value", value == null ? "NULL" : "$$" + value + "$$"));
  }

  @Test
  void aTombstoneDeletesNothing() throws IOException {
    apply(null);

    assertThat(server.query(DATABASE, "TABLE customers")).isEqualTo(ROW);
  }

  @Test
  void theTargetComputesItsGeneratedColumns() {
    var rows =
        server.query(
            DATABASE,
            """
            CREATE TABLE items (id int PRIMARY KEY, net int, gross int GENERATED ALWAYS AS (net * 2) STORED);
            CALL apply_change('items', '{"id": 1}', '{"op": "r", "source": {}, "after": {"id": 1, "net": 1, "gross": 2}}');
            CALL apply_change('items', '{"id": 2}', '{"op": "c", "source": {}, "after": {"id": 2, "net": 2}}');
            CALL apply_change('items', '{"id": 1}', '{"op": "u", "source": {}, "before": {}, "after": {"id": 1, "net": 5, "gross": null}}');
            TABLE items ORDER BY id""");

    assertThat(rows.lines()).containsExactly("1|5|10", "2|2|4");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"id": 1, "story": "flattened"}                                 | not an envelope
          {"id": 1, "op": "d", "source": "web"}                           | not an envelope
          {"schema": {}, "payload": {"op": "d"}}                          | schemas.enable=false
          {"op": "t", "source": {}, "after": null}                        | after a TRUNCATE
          {"op": "u", "source": {}, "before": null, "after": {"id": 1}}   | REPLICA IDENTITY FULL
          {"op": "c", "source": {}, "after": {"id": 1, "pause": 1000000}} | interval.handling.mode=string
          {"op": "c", "source": {}, "after": {"id": 1, "a) --": 1}}       | column "a) --" of relation
          {"op": "c", "source": {}, "after": {"id": 1, "story": "__debezium_unavailable_value"}} | lacks the value of story
          {"op": "c", "source": {}, "after": {"id": 1, "tags": ["__debezium_unavailable_value"]}} | lacks the value of tags
          {"op": "c", "source": {}, "after": {"id": 1, "photo": "X19kZWJleml1bV91bmF2YWlsYWJsZV92YWx1ZQ=="}} | lacks the value of photo
          {"op": "c", "source": {}, "after": {"id": 1, "scores": [95, 95, 100, 101, 98, 101, 122, 105, 117, 109, 95, 117, 110, 97, 118, 97, 105, 108, 97, 98, 108, 101, 95, 118, 97, 108, 117, 101]}} | lacks the value of scores
          {"op": "c", "source": {}, "after": {"id": 1, "friends": ["b68a35a7-17ad-35b3-af2a-ae46edb4545a"]}} | lacks the value of friends
          {"op": "c", "source": {}, "after": {"id": 1, "story": "{\\"__debezium_unavailable_value\\":\\"__debezium_unavailable_value\\"}"}} | lacks the value of story
          """)
  void aChangeThatWouldCorruptTheTableFails(String value, String reason) {
    assertThatThrownBy(() -> apply(value)).hasMessageContaining(reason);

    assertThat(server.query(DATABASE, "TABLE customers")).isEqualTo(ROW);
  }
}
