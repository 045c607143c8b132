package io.hamstring.cli.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.contract.PrintableText;
import io.hamstring.support.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * An alert in one of the formats that alerters and detectors write.
 *
 * @param id the same for all updates of an alert
 * @param update how often the alert was written before
 * @param json the alert, with at least the fields client, detector, domains and reason
 */
public record AlertView(String id, int update, ObjectNode json) {

  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final int EXAMPLES_LENGTH = 60;

  /** Reads an alert; empty if the value is not a JSON object. */
  public static Optional<AlertView> of(byte[] value) {
    try {
      return MAPPER.readTree(value) instanceof ObjectNode object
          ? Optional.of(of(object))
          : Optional.empty();
    } catch (IOException | IllegalArgumentException noJson) {
      return Optional.empty();
    }
  }

  private static AlertView of(ObjectNode written) {
    // The Elastic Common Schema has no place for all fields, so the alert is also there.
    var alert = written.path("hamstring") instanceof ObjectNode simple ? simple : written;
    if (!alert.has("reason")) {
      alert.put("client", alert.path("src_ip").asText());
      alert.put("detector", alert.path("detector_name").asText());
      var domains = alert.putArray("domains");
      for (var result : alert.path("result")) {
        result.path("domain_names").forEach(domains::add);
      }
      alert.put("reason", "asked for suspicious names");
      alert.put("score", alert.path("overall_score").asDouble());
    }
    return new AlertView(
        alert.path("alert_id").asText(alert.path("suspicious_batch_id").asText()),
        alert.path("update").asInt(),
        alert);
  }

  public String client() {
    return json.path("client").asText();
  }

  public List<String> domains() {
    return texts("domains");
  }

  public String jsonLine() {
    return new String(Json.bytes(json), StandardCharsets.US_ASCII);
  }

  /** The alert as a line for people: who, why, some names, and how certain this is. */
  public String line() {
    return PrintableText.of(
        String.format(
            Locale.ROOT,
            "alert  %-15s %s: %s (score %.2f)",
            client(),
            json.path("reason").asText(),
            examples(),
            json.path("score").asDouble()));
  }

  private String examples() {
    var names = json.has("names") ? texts("names") : domains();
    var examples = new StringBuilder();
    for (var name : names) {
      if (!examples.isEmpty() && examples.length() + name.length() > EXAMPLES_LENGTH) {
        return examples + ", …";
      }
      examples.append(examples.isEmpty() ? "" : ", ").append(shortened(name));
    }
    return examples.toString();
  }

  /** Names with encoded data can be very long. Their ends tell who receives them. */
  private static String shortened(String name) {
    int surplus = name.length() - EXAMPLES_LENGTH;
    int kept = EXAMPLES_LENGTH / 3;
    return surplus <= 0 ? name : name.substring(0, kept) + "…" + name.substring(kept + surplus);
  }

  private List<String> texts(String field) {
    return json.path(field).valueStream().map(JsonNode::asText).toList();
  }
}
