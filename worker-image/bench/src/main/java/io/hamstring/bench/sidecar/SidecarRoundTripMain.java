package io.hamstring.bench.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hamstring.bench.support.InputBatches;
import io.hamstring.bench.support.LogLines;
import io.hamstring.contract.settings.SidecarSettings;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.support.Json;
import io.hamstring.worker.stage.sidecar.SidecarProcessor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Measures the time of a sidecar request with batches of 50 log lines, which the sidecar only
 * echoes. With a port as argument it uses the sidecar on that port.
 */
final class SidecarRoundTripMain {

  private static final int RECORDS = 50;
  private static final int WARM_UP = 2_000;
  private static final int ROUNDS = 2_000;

  private SidecarRoundTripMain() {}

  public static void main(String[] arguments) throws Exception {
    System.setProperty("sun.net.httpserver.nodelay", "true");
    var echo = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    echo.createContext("/", SidecarRoundTripMain::respond);
    echo.start();
    try {
      int port =
          arguments.length == 0 ? echo.getAddress().getPort() : Integer.parseInt(arguments[0]);
      var settings = SidecarSettings.of(Map.of(SidecarSettings.KEY, Map.of("port", port)));
      measure(new SidecarProcessor(settings, "x", List.of("out")));
    } finally {
      echo.stop(0);
    }
  }

  private static void measure(SidecarProcessor processor) throws Exception {
    var records = new ArrayList<InputRecord>();
    for (int i = 0; i < RECORDS; i++) {
      var key = ("10.0.0." + i).getBytes(UTF_8);
      var line = LogLines.line("10.0.0." + i, i, "example.com", "NXDOMAIN");
      records.add(InputBatches.record(i, key, line.getBytes(UTF_8)));
    }
    var batch = new Batch(records.get(0).partition(), records);
    var nanos = new long[ROUNDS];
    for (int i = -WARM_UP; i < ROUNDS; i++) {
      long start = System.nanoTime();
      processor.process(batch, null);
      nanos[Math.max(i, 0)] = System.nanoTime() - start;
    }
    Arrays.sort(nanos);
    System.out.printf(
        "%d records per batch, %d batches: p50 %.2f ms, p99 %.2f ms%n",
        RECORDS, ROUNDS, nanos[ROUNDS / 2] / 1e6, nanos[ROUNDS * 99 / 100] / 1e6);
  }

  private static void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      var answer = echoed(exchange.getRequestBody().readAllBytes());
      exchange.sendResponseHeaders(200, answer.length);
      exchange.getResponseBody().write(answer);
    }
  }

  private static byte[] echoed(byte[] request) {
    var asked = Json.document(request).orElseThrow();
    var answer = Json.object();
    answer.set("requestId", asked.get("requestId"));
    var outputs = answer.putArray("outputs");
    for (var record : asked.get("records")) {
      var output = outputs.addObject();
      output.set("key", record.get("key"));
      output.set("value", record.get("value"));
      output.putArray("sources").add(record.get("id"));
    }
    return Json.bytes(answer);
  }
}
