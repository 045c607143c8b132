package org.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonParseException;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.StageContext;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** Asks a service about each order, and routes it to one of two topics. */
public final class CheckOrders implements RecordProcessor {

  static final String ACCEPTED = "accepted-orders";
  static final String REVIEW = "orders-to-review";

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private URI service;

  @Override
  public void init(StageContext context) {
    if (!(context.config().get("riskService") instanceof String url) || !url.startsWith("http")) {
      throw new IllegalArgumentException("set riskService to a URL, such as http://risk:8099");
    }
    service = URI.create(url);
  }

  @Override
  public void process(InputRecord record, RecordOutput output) throws Exception {
    Order order;
    try {
      order = Order.parse(record.text());
    } catch (JsonParseException invalid) {
      // Another attempt would not help, so the record goes to the dead-letter topic at once.
      throw new RecordRejectedException(invalid.getMessage());
    }
    var topic = isRisky(order) ? REVIEW : ACCEPTED;
    // With this key, all orders of a customer reach the same partition of the next stage.
    output.headers(record.headers()).send(topic, order.customer().getBytes(UTF_8), record.value());
  }

  /** After a crash, the worker may ask about an order again. */
  private boolean isRisky(Order order) throws ProcessorUnavailableException, InterruptedException {
    var request =
        HttpRequest.newBuilder(service.resolve("/risk?cents=" + order.cents()))
            .timeout(TIMEOUT)
            .build();
    try {
      var response = http.send(request, HttpResponse.BodyHandlers.ofString());
      if (response.statusCode() != 200) {
        throw new IOException("status " + response.statusCode());
      }
      return "high".equals(response.body());
    } catch (IOException failure) {
      // The order is not at fault. It waits until the service is back, however long that takes.
      throw new ProcessorUnavailableException(service + " failed: " + failure, failure);
    }
  }
}
