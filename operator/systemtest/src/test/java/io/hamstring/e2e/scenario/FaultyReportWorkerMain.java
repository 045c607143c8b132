package io.hamstring.e2e.scenario;

import com.sun.net.httpserver.HttpServer;
import io.hamstring.worker.WorkerMain;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;

/** A worker. In three pipelines it is only a server that is ready and sends a faulty report. */
public final class FaultyReportWorkerMain {

  /** More than the operator's heap. */
  private static final int OVERSIZED_MIB = 1024;

  private FaultyReportWorkerMain() {}

  public static void main(String[] arguments) throws Exception {
    switch (System.getenv("HAMSTRING_POD_NAME").split("-")[0]) {
      case "incomplete" -> serve("{\"version\": 1, \"state\": \"RUNNING\"}", 1);
      case "garbled" -> serve("<html>It works!</html>", 1);
      case "oversized" -> serve(" ".repeat(1 << 20), OVERSIZED_MIB);
      default -> WorkerMain.main(arguments);
    }
  }

  private static void serve(String text, int times) throws IOException {
    var part = text.getBytes(StandardCharsets.UTF_8);
    var port = Integer.parseInt(System.getenv("HAMSTRING_HTTP_PORT"));
    var server =
        HttpServer.create(new InetSocketAddress(System.getenv("HAMSTRING_POD_IP"), port), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            if (exchange.getRequestURI().getPath().equals("/report")) {
              for (int i = 0; i < times; i++) {
                exchange.getResponseBody().write(part);
              }
            }
          }
        });
    server.start();
  }
}
