package io.hamstring.dns.format;

import static io.hamstring.dns.format.JsonPaths.find;
import static io.hamstring.dns.format.JsonPaths.first;
import static io.hamstring.dns.format.JsonPaths.has;
import static io.hamstring.dns.format.JsonPaths.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads events in the Elastic Common Schema, as Packetbeat and the modules of Filebeat write them,
 * and in the dialect of Security Onion.
 */
final class EcsJson implements JsonFormat {

  // The IDs of the Windows DNS server events for queries from clients, and for the responses to
  // them. Other events are ignored. For example, 260 to 262 contain the upstream server's address.
  private static final Set<String> WINDOWS_QUERIES = Set.of("256", "259");
  private static final Set<String> WINDOWS_RESPONSES = Set.of("257", "258");

  @Override
  public Optional<LogLine> read(ObjectNode event, Envelope envelope) {
    var name = first(event, "dns.question.name", "dns.query.name");
    boolean isEcs = has(event, "dns.question.name") || has(event, "source.ip");
    if (name.isMissingNode() || !isEcs) {
      return Optional.empty();
    }
    var code = first(event, "dns.response_code", "dns.response.code_name", "dns.response.code");
    var windowsEvent = windowsEvent(event);
    if (WINDOWS_QUERIES.contains(windowsEvent)) {
      return Optional.of(line(event, name, false, envelope).responseCodeOfQuery(code).build());
    }
    if (!windowsEvent.isEmpty() && !WINDOWS_RESPONSES.contains(windowsEvent)) {
      return Optional.of(LogLine.NOT_OF_A_CLIENT);
    }
    var line = line(event, name, !windowsEvent.isEmpty(), envelope);
    if (!isQuery(event)) {
      return Optional.of(line.responseCode(code).build());
    }
    return Optional.of(
        code.isMissingNode()
            ? LogLine.ignored("query in ECS without its response")
            : line.responseCodeOfQuery(code).build());
  }

  /**
   * Converts the fields that queries and responses share.
   *
   * @param isSentByServer whether the event is known to describe the response packet
   */
  private static LineBuilder line(
      ObjectNode event, JsonNode name, boolean isSentByServer, Envelope envelope) {
    var source = endpoint(event, "source");
    var destination = endpoint(event, "destination");
    var client = endpoint(event, "client");
    var server = endpoint(event, "server");
    if (client.address().isMissingNode()) {
      boolean isFromServer =
          !destination.address().isMissingNode()
              && (isSentByServer || source.isServerOf(destination, false));
      client = isFromServer ? destination : source;
      server = isFromServer ? source : destination;
    }
    // Prefer the sensor's own timestamp. Until an event has passed Elasticsearch's ingest pipeline,
    // its @timestamp is the time at which it was shipped.
    var time = first(event, "zeek.dns.ts", "suricata.eve.timestamp", "@timestamp");
    return new LineBuilder(envelope.timeOf(event, time))
        .uid(first(event, "zeek.session_id", "suricata.eve.flow_id", "log.id.uid"))
        .client(client.address(), client.port())
        .server(server.address(), server.port())
        .question(name, first(event, "dns.question.type", "dns.query.type_name"))
        .answers(answers(event));
  }

  /** The id of an event of a Windows DNS server; empty for other events. */
  private static String windowsEvent(ObjectNode event) {
    boolean isOfWindows =
        Stream.of("event.dataset", "data_stream.dataset", "event.provider", "winlog.provider_name")
            .map(path -> text(find(event, path)).toLowerCase(Locale.ROOT))
            .anyMatch(origin -> origin.startsWith("microsoft") && origin.contains("dnsserver"));
    return isOfWindows ? text(first(event, "event.code", "winlog.event_id")) : "";
  }

  /**
   * Whether the event describes only a query, without its response. Always false for Zeek and
   * Corelight: their events cover both, even though an event without answers is labeled as a query.
   */
  private static boolean isQuery(ObjectNode event) {
    var origin = text(first(event, "event.module", "event.dataset"));
    var type = text(first(event, "dns.type", "dns.query.type")).strip();
    return ("query".equalsIgnoreCase(type) || "request".equalsIgnoreCase(type))
        && !origin.startsWith("zeek")
        && !origin.startsWith("corelight");
  }

  private static Endpoint endpoint(ObjectNode event, String role) {
    return new Endpoint(first(event, role + ".ip", role + ".address"), find(event, role + ".port"));
  }

  private static List<JsonNode> answers(ObjectNode event) {
    var answers = find(event, "dns.answers");
    return answers.isArray()
        ? answers.valueStream().map(answer -> answer.path("data")).toList()
        : first(event, "dns.answers.data", "dns.answers.name", "dns.resolved_ip")
            .valueStream()
            .toList();
  }
}
