package io.hamstring.clickhouse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hamstring.contract.names.MonitoringTopics;
import io.hamstring.contract.settings.ConfigSection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the sink sends to a server that has asynchronous inserts and an administrator's tables. */
class ManagedSchemaTest {

  private final List<String> requests = new CopyOnWriteArrayList<>();

  @ParameterizedTest
  @ValueSource(strings = {"ReplicatedReplacingMergeTree", "SharedReplacingMergeTree"})
  void theTablesAreUsedAsTheyAreAndInsertsAreSynchronous(String engine) throws Exception {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> answer(exchange, engine));
    server.start();
    try {
      var config = Map.of("url", "http://127.0.0.1:" + server.getAddress().getPort());
      var sink =
          new ClickHouseSinkProcessor(
              ClickHouseSinkProcessor.Settings.of(ConfigSection.at("", config, new ArrayList<>())),
              Path.of("."));

      sink.prepare();
      sink.process(TestMonitoringRows.batch("alerts", TestMonitoringRows.of("alerts")), null);
    } finally {
      server.stop(0);
    }

    assertThat(requests)
        .filteredOn(request -> !request.startsWith("SELECT"))
        .singleElement()
        .asString()
        .contains("alerts_rows")
        .endsWith("&async_insert=0");
  }

  private void answer(HttpExchange exchange, String engine) throws IOException {
    try (exchange) {
      var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      var query = exchange.getRequestURI().getQuery();
      requests.add(query == null ? body : query);
      var text =
          body.contains("system.tables")
              ? MonitoringTopics.tables().stream()
                  .map(table -> table + "\tView\n" + table + "_rows\t" + engine)
                  .collect(joining("\n"))
              : "1";
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(text.getBytes(UTF_8));
    }
  }
}
