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

/**
 * Checks each order with the risk service, and routes the order to the accepted or review topic.
 */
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
      // A retry cannot succeed, so send the record to the dead-letter topic immediately.
      throw new RecordRejectedException(invalid.getMessage());
    }
    var topic = isRisky(order) ? REVIEW : ACCEPTED;
    // Key by customer, so that all of a customer's orders reach the same partition of the
    // downstream stage.
    output.headers(record.headers()).send(topic, order.customer().getBytes(UTF_8), record.value());
  }

  /** Calls the risk service. After a crash, the call can be repeated for the same order. */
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
      // This is a service outage, not a bad record. The record is retried indefinitely until the
      // service recovers.
      throw new ProcessorUnavailableException(service + " failed: " + failure, failure);
    }
  }
}
