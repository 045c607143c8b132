package io.hamstring.worker.stage.sidecar;

import static io.hamstring.support.TestRecords.batchAt;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.hamstring.recovery.failure.FailureCause;
import io.hamstring.stage.Batch;
import io.hamstring.stage.OutputRecord;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's examples for objects that are bound to a thread or an event loop. */
@Tag("slow")
class PythonThreadsTest {

  private static final int THREADS = 4;
  private static final String ORDER = "{\"item\": \"book\"}";
  private static final String PRICED_ORDER = "{\"item\":\"book\",\"cents\":700}";
  private static final Batch ORDERS = batchAt(0, ORDER, ORDER, ORDER);

  @TempDir private Path folder;

  @Test
  void anAsyncClientServesAllCallsAndReportsAnOutage() throws Exception {
    assumeTrue(Files.exists(Path.of("/usr/lib/python3/dist-packages/httpx")), "run .ci/tools");
    var service = startPriceService();
    var prelude =
        "import os\nos.environ.update(no_proxy='*', PRICES_URL='http://127.0.0.1:%d')\n"
            .formatted(service.getAddress().getPort());
    try (var python = example(prelude, "import asyncio").start("/usr/bin/python3");
        var stage = python.rejectingDataErrors()) {
      assertPricesAllOrders(stage);

      service.stop(0);

      var failure = stage.processUntilStopped(ORDERS, null, () -> false).failure();
      assertThat(FailureCause.of(failure, true)).as(python.log()).isEqualTo(FailureCause.OUTAGE);
    } finally {
      service.stop(0);
    }
  }

  @Test
  void aSqliteConnectionServesAllCalls() throws Exception {
    var prelude =
        """
        import sqlite3
        sqlite3.connect("prices.db").execute("CREATE TABLE prices AS SELECT 'book' item, 700 cents")
        """;
    try (var python = example(prelude, "import sqlite3").start();
        var stage = python.rejectingDataErrors()) {
      assertPricesAllOrders(stage);

      assertThat(stage.process(batchAt(0, "{\"item\": \"pen\"}"), null).rejectedRecords())
          .singleElement()
          .asString()
          .contains("the item has no price");
    }
  }

  /** Concurrent requests use separate connections, and therefore separate threads in Python. */
  private static void assertPricesAllOrders(SidecarProcessor stage) throws Exception {
    Callable<List<OutputRecord>> call = () -> stage.process(ORDERS, null).outputs();
    var threads = Executors.newFixedThreadPool(THREADS);
    try {
      for (var outputs : threads.invokeAll(Collections.nCopies(3 * THREADS, call))) {
        assertThat(outputs.get())
            .extracting(OutputRecord::text)
            .containsExactly(PRICED_ORDER, PRICED_ORDER, PRICED_ORDER);
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private PythonStage example(String prelude, String firstLine) throws IOException {
    var page = Files.readString(Path.of("../../operator/docs/python.md"));
    assertThat(page).contains(firstLine);
    int start = page.indexOf(firstLine);
    var script = prelude + page.substring(start, page.indexOf("```", start));
    return new PythonStage(folder, PythonStage.GENERATED, script);
  }

  /** The service keeps its connections open, so that the client reuses them in later calls. */
  private static HttpServer startPriceService() throws IOException {
    var service = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    service.createContext(
        "/prices",
        exchange -> {
          try (exchange) {
            var body = "{\"cents\": 700}".getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    service.start();
    return service;
  }
}
