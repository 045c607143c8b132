package io.hamstring.operator.controller;

import static org.awaitility.Awaitility.await;

import io.hamstring.operator.HamstringOperator;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** Requests the operator's HTTP endpoints. */
final class OperatorHttp {

  private OperatorHttp() {}

  static HttpResponse<String> get(HamstringOperator operator, String path)
      throws IOException, InterruptedException {
    var uri = URI.create("http://127.0.0.1:" + operator.httpPort() + path);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
  }

  static String metrics(HamstringOperator operator) throws IOException, InterruptedException {
    return get(operator, "/metrics").body();
  }

  /** Waits until the operator has finished this many further polls. */
  static void awaitPolls(HamstringOperator operator, int count) throws Exception {
    var before = polls(operator);
    await().atMost(Duration.ofMinutes(1)).until(() -> polls(operator) >= before + count);
  }

  private static double polls(HamstringOperator operator) throws Exception {
    return metrics(operator)
        .lines()
        .filter(line -> line.startsWith("hamstring_cluster_poll_seconds_count"))
        .mapToDouble(line -> Double.parseDouble(line.split(" ")[1]))
        .sum();
  }

  /** What the status page gets when somebody opens a pipeline. */
  static String statusPage(HamstringOperator operator, String pipeline) throws Exception {
    var state =
        operator
            .statusPage()
            .orElseThrow()
            .resolve("pipelines/" + MockApiServer.NAMESPACE + "/" + pipeline);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(state).build(), BodyHandlers.ofString())
        .body();
  }
}
