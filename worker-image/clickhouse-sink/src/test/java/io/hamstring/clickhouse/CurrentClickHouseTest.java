package io.hamstring.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.names.MonitoringTopics;
import io.hamstring.contract.settings.ConfigSection;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs our SQL on a current ClickHouse engine. {@code .ci/nightly clickhouse} installs it. */
@Tag("nightly")
@Tag("clickhouse")
class CurrentClickHouseTest {

  @TempDir static Path folder;
  private static Process server;
  private static String url;

  @BeforeAll
  static void start() throws IOException {
    var node = new ProcessBuilder("node", "src/test/resources/chdb-server.js", folder.toString());
    node.environment().put("NODE_PATH", "../../target/chdb/node_modules");
    server = node.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    var port = server.inputReader().readLine();
    assertThat(port).as("the port of chDB; run .ci/nightly clickhouse").isNotNull();
    url = "http://127.0.0.1:" + port;
  }

  @AfterAll
  static void stop() throws InterruptedException {
    server.destroyForcibly().waitFor();
  }

  @Test
  void everyRowIsShownOnceAndEveryDashboardPanelHasData() throws Exception {
    var sink = new ClickHouseSinkProcessor(settings("current"), folder);
    sink.prepare();
    for (var table : MonitoringTopics.tables()) {
      var row = TestMonitoringRows.of(table);
      var batch = TestMonitoringRows.batchAt(table, System.currentTimeMillis(), 0, row);
      sink.process(batch, null);
      sink.process(batch, null);

      assertThat(ask("SELECT count() FROM current." + table)).as(table).isEqualTo("1");
    }
    for (var query : DashboardQueries.of("current")) {
      assertThat(ask(query)).as(query).isNotEmpty();
    }
    assertThat(ask("SHOW CREATE TABLE current.alerts_rows")).contains("TTL");
  }

  private static String ask(String sql) throws Exception {
    var client = new ClickHouseClient(settings("default"), folder);
    client.reconnect();
    return client.query(sql, Duration.ofSeconds(30));
  }

  private static ClickHouseSinkProcessor.Settings settings(String database) {
    return ClickHouseSinkProcessor.Settings.of(
        ConfigSection.at("config", Map.of("url", url, "database", database), new ArrayList<>()));
  }
}
