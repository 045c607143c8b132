package io.hamstring.cli.kubelet;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The program in the containers of these tests. It responds to probes, returns its configuration,
 * counts its starts in the pod's folder, and exits on request.
 */
final class ProbedChild {

  private ProbedChild() {}

  /** The command that runs this program. */
  static List<String> command() {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx32m",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-Xshare:auto",
        "-cp",
        System.getProperty("java.class.path"),
        ProbedChild.class.getName());
  }

  public static void main(String[] arguments) throws Exception {
    var starts = Path.of(System.getenv("STATE_DIR"), "starts");
    var start = Files.exists(starts) ? Integer.parseInt(Files.readString(starts)) + 1 : 1;
    Files.writeString(starts, Integer.toString(start));
    Files.writeString(Path.of(System.getenv("TERMINATION_LOG")), "start " + start);
    System.out.println("start " + start + " of " + System.getenv("POD_NAME"));
    if ("true".equals(System.getenv("IGNORE_SIGTERM"))) {
      Runtime.getRuntime().addShutdownHook(new Thread(ProbedChild::sleepForEver));
    }
    var server =
        HttpServer.create(
            new InetSocketAddress(System.getenv("POD_IP"), Integer.parseInt(arguments[0])), 0);
    server.createContext("/readyz", exchange -> respond(exchange, 200, "ready"));
    server.createContext(
        "/config",
        exchange -> respond(exchange, 200, Files.readString(Path.of(System.getenv("CONFIG")))));
    server.createContext("/exit", ProbedChild::exit);
    server.start();
    System.in.transferTo(OutputStream.nullOutputStream());
    Runtime.getRuntime().halt(0);
  }

  private static void exit(HttpExchange exchange) throws IOException {
    respond(exchange, 200, "exiting");
    Runtime.getRuntime().halt(Integer.parseInt(exchange.getRequestURI().getQuery()));
  }

  private static void respond(HttpExchange exchange, int code, String text) throws IOException {
    try (exchange) {
      var body = text.getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(code, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private static void sleepForEver() {
    try {
      Thread.currentThread().join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
