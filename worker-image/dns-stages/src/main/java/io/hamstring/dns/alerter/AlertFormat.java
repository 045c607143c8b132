package io.hamstring.dns.alerter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.dns.alerter.AlerterProcessor.OngoingAlert;
import io.hamstring.dns.detector.Finding;
import io.hamstring.support.Json;
import io.hamstring.support.Timestamps;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;

/** The formats in which an alert can be written. */
enum AlertFormat {
  /** A flat JSON object, made to be read by people. */
  SIMPLE,
  /** JSON with the field names of the Elastic Common Schema. */
  ECS,
  HAMSTRING,
  /** A message for Slack, Mattermost or Rocket.Chat. */
  SLACK,
  /** An event for the HTTP Event Collector of Splunk. */
  SPLUNK;

  private static final String ECS_VERSION = "8.17.0";
  private static final int MAX_NAMES = 10;

  /** Writes an alert for people: who does what, and why this is suspicious. */
  static ObjectNode simple(Finding finding, OngoingAlert alert) {
    var summary =
        Json.object()
            .put("alert_id", alert.id())
            .put("update", alert.updates())
            .put("client", finding.client())
            .put("detector", finding.detector())
            .put("severity", alert.severity().name().toLowerCase(Locale.ROOT))
            .put("reason", reason(finding));
    finding.domains().forEach(summary.putArray("domains")::add);
    finding.names().stream().limit(MAX_NAMES).forEach(summary.putArray("names")::add);
    summary
        .put("domain_count", finding.domainCount())
        .put("name_count", finding.nameCount())
        .put("first_query", alert.firstQuery().toString())
        .put("last_query", alert.lastQuery().toString())
        .put("score", Math.round(finding.score() * 1e3) / 1e3);
    var kind = finding.kind();
    summary.putObject("technique").put("id", kind.techniqueId()).put("name", kind.technique());
    finding.uids().forEach(summary.putArray("uids")::add);
    return summary;
  }

  private static String reason(Finding finding) {
    var duration = duration(Duration.between(finding.firstQuery(), finding.lastQuery()));
    return switch (finding.kind()) {
      case GENERATED_DOMAINS ->
          "asked for "
              + (finding.domainCount() == 1
                  ? "a domain that does not exist"
                  : finding.domainCount() + " domains that do not exist")
              + ", with random-looking names, "
              + duration;
      case TUNNEL ->
          "asked for %s under %s that look like encoded data, %s"
              .formatted(
                  count(finding.nameCount(), "name"),
                  finding.domains().isEmpty() ? "one domain" : finding.domains().get(0),
                  duration);
    };
  }

  private static String duration(Duration time) {
    long seconds = Math.max(1, time.toSeconds());
    if (seconds < 100) {
      return "in " + count(seconds, "second");
    }
    long minutes = Math.round(seconds / 60.0);
    return "in " + (minutes < 100 ? count(minutes, "minute") : count(minutes / 60, "hour"));
  }

  private static String count(long number, String unit) {
    return number + " " + unit + (number == 1 ? "" : "s");
  }

  /**
   * Converts an alert in the format {@link #SIMPLE}. Alerts that other programs wrote have no
   * reason, so ECS keeps them as they are.
   */
  ObjectNode of(ObjectNode alert) {
    return switch (this) {
      case SIMPLE, HAMSTRING -> alert;
      case ECS -> alert.has("reason") ? ecs(alert) : alert;
      case SLACK -> ChatMessage.of(withoutEcs(alert));
      case SPLUNK -> splunk(alert);
    };
  }

  /** The alerter before this one may have written the format {@link #ECS}. */
  private static JsonNode withoutEcs(ObjectNode alert) {
    return alert.path("hamstring").has("reason") ? alert.get("hamstring") : alert;
  }

  /** Without {@code time}, Splunk uses the time of delivery. */
  private static ObjectNode splunk(ObjectNode alert) {
    var event = Json.object().put("sourcetype", "hamstring:alert").put("source", "hamstring");
    var time = withoutEcs(alert).path("last_query").asText(alert.path("alert_timestamp").asText());
    Timestamps.ofIso(time)
        .ifPresent(micros -> event.put("time", BigDecimal.valueOf(micros / 1_000, 3)));
    return event.set("event", alert);
  }

  private static ObjectNode ecs(ObjectNode alert) {
    var client = alert.path("client").asText();
    var ecs = Json.object();
    ecs.set("@timestamp", alert.path("last_query"));
    ecs.putObject("ecs").put("version", ECS_VERSION);
    ecs.put("message", client + " " + alert.path("reason").asText());
    var event = ecs.putObject("event").put("kind", "alert");
    event.putArray("category").add("intrusion_detection").add("network");
    event.putArray("type").add("info");
    event.put("module", "hamstring").put("dataset", "hamstring.alert");
    event.set("id", alert.path("alert_id"));
    event.set("start", alert.path("first_query"));
    event.set("end", alert.path("last_query"));
    event.set("reason", alert.path("reason"));
    // The numbers that Elastic Security uses for high and medium.
    event.put("severity", alert.path("severity").asText().equals("high") ? 73 : 47);
    event.put("risk_score", Math.round(100 * alert.path("score").asDouble()));
    ecs.putObject("rule").set("name", alert.path("detector"));
    ecs.putObject("source").put("address", client).put("ip", client);
    var related = ecs.putObject("related");
    related.putArray("ip").add(client);
    related.set("hosts", alert.path("domains"));
    threat(Finding.Kind.ofTechnique(alert.at("/technique/id").asText()), ecs.putObject("threat"));
    ecs.putObject("zeek").set("session_id", alert.path("uids"));
    ecs.set("hamstring", alert);
    return ecs;
  }

  private static void threat(Finding.Kind kind, ObjectNode threat) {
    threat.put("framework", "MITRE ATT&CK");
    var tactic = threat.putObject("tactic");
    tactic.putArray("id").add("TA0011");
    tactic.putArray("name").add("Command and Control");
    var parent = threat.putObject("technique");
    parent.putArray("id").add(kind.techniqueId().replaceFirst("\\..*", ""));
    parent.putArray("name").add(kind.parentTechnique());
    var sub = parent.putObject("subtechnique");
    sub.putArray("id").add(kind.techniqueId());
    sub.putArray("name").add(kind.technique());
  }
}
