package org.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;

/** A stub risk service for running the sample locally. It rates large orders as high risk. */
public final class RiskService {

  private static final int PORT = 8099;
  private static final long MAX_CENTS = 50_000;

  private RiskService() {}

  public static void main(String[] arguments) throws IOException {
    // Disable Nagle's algorithm, which would delay each response by 40 ms.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    start(PORT);
  }

  static HttpServer start(int port) throws IOException {
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
    server.createContext(
        "/risk",
        exchange -> {
          try (exchange) {
            long cents = Long.parseLong(exchange.getRequestURI().getQuery().replace("cents=", ""));
            var body = (cents > MAX_CENTS ? "high" : "low").getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    return server;
  }
}
