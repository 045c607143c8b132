package io.hamstring.dns.format;

import static io.hamstring.dns.format.JsonPaths.find;
import static io.hamstring.dns.format.JsonPaths.first;
import static io.hamstring.dns.format.JsonPaths.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;

/**
 * Reads the events of Suricata's {@code eve.json}, in versions 1, 2 and 3. Only responses are
 * converted, because Suricata writes an event for the query and another one for its response.
 */
final class SuricataEve implements JsonFormat {

  @Override
  public Optional<LogLine> read(ObjectNode event, Envelope envelope) {
    var eventType = event.get("event_type");
    if (eventType == null) {
      return Optional.empty();
    }
    boolean hasDns = event.path("dns").isObject() || JsonPaths.has(event, "dns.type");
    if (hasDns && text(eventType).equals("dns")) {
      return Optional.of(ofDnsEvent(event, envelope));
    }
    // Check more fields to recognize Suricata, because other programs also write an event_type
    // field.
    boolean isEve = event.has("flow_id") || (event.has("timestamp") && !event.has("message"));
    return isEve && !event.has(DnsFields.NAME) && !text(eventType).equals("dns")
        ? Optional.of(LogLine.ignored("not a DNS event of Suricata"))
        : Optional.empty();
  }

  private static LogLine ofDnsEvent(ObjectNode event, Envelope envelope) {
    var type = text(find(event, "dns.type"));
    if (type.equals("query") || type.equals("request")) {
      return LogLine.ignored("query of Suricata without its response");
    }
    var source = new Endpoint(event.path("src_ip"), event.path("src_port"));
    var destination = new Endpoint(event.path("dest_ip"), event.path("dest_port"));
    // Since Suricata 5, EVE version 2 logs the source and destination of the flow. Other versions
    // log those of the packet.
    boolean isFromServer =
        source.isServerOf(destination, !text(find(event, "dns.version")).equals("2"));
    var client = isFromServer ? destination : source;
    var server = isFromServer ? source : destination;
    return new LineBuilder(envelope.timeOf(event, event.path("timestamp")))
        .uid(event.path("flow_id"))
        .client(client.address(), client.port())
        .server(server.address(), server.port())
        .question(
            first(event, "dns.queries.0.rrname", "dns.rrname", "dns.answers.0.rrname"),
            first(event, "dns.queries.0.rrtype", "dns.rrtype", "dns.answers.0.rrtype"))
        .answers(answers(event))
        .responseCode(find(event, "dns.rcode"))
        .build();
  }

  private static List<JsonNode> answers(ObjectNode event) {
    var detailed = find(event, "dns.answers");
    if (detailed.isArray()) {
      return detailed.valueStream().map(answer -> answer.path("rdata")).toList();
    }
    var grouped = find(event, "dns.grouped");
    return grouped.isObject()
        ? grouped.valueStream().flatMap(JsonNode::valueStream).toList()
        : List.of(find(event, "dns.rdata"));
  }
}
