package io.hamstring.dns.format;

import static io.hamstring.dns.format.JsonPaths.find;
import static io.hamstring.dns.format.JsonPaths.first;
import static io.hamstring.dns.format.JsonPaths.has;
import static io.hamstring.dns.format.JsonPaths.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;

/**
 * Reads events in the Elastic Common Schema, as Packetbeat and the modules of Filebeat write them,
 * and in the dialect of Security Onion.
 */
final class EcsJson implements JsonFormat {

  @Override
  public Optional<LogLine> read(ObjectNode event, Envelope envelope) {
    var name = first(event, "dns.question.name", "dns.query.name");
    boolean isEcs = has(event, "dns.question.name") || has(event, "source.ip");
    if (name.isMissingNode() || !isEcs) {
      return Optional.empty();
    }
    var code = first(event, "dns.response_code", "dns.response.code_name", "dns.response.code");
    if (code.isMissingNode() && hasSeparateResponse(event)) {
      return Optional.of(LogLine.ignored("query in ECS without its response"));
    }
    var source = endpoint(event, "source");
    var destination = endpoint(event, "destination");
    var client = endpoint(event, "client");
    var server = endpoint(event, "server");
    if (client.address().isMissingNode()) {
      boolean isFromServer =
          !destination.address().isMissingNode() && source.isServerOf(destination, false);
      client = isFromServer ? destination : source;
      server = isFromServer ? source : destination;
    }
    // Before the ingest pipeline of Elasticsearch, @timestamp is the time of shipping.
    var time = first(event, "zeek.dns.ts", "suricata.eve.timestamp", "@timestamp");
    return Optional.of(
        new LineBuilder(envelope.timeOf(event, time))
            .uid(first(event, "zeek.session_id", "suricata.eve.flow_id", "log.id.uid"))
            .client(client.address(), client.port())
            .server(server.address(), server.port())
            .question(name, first(event, "dns.question.type", "dns.query.type_name"))
            .answers(answers(event))
            .responseCode(code)
            .build());
  }

  /** Zeek writes one event for query and response, so there a query had no response. */
  private static boolean hasSeparateResponse(ObjectNode event) {
    var origin = text(first(event, "event.module", "event.dataset"));
    return text(first(event, "dns.type", "dns.query.type")).equals("query")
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
