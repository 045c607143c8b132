package io.hamstring.operator.controller;

import io.hamstring.operator.HamstringOperator;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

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
