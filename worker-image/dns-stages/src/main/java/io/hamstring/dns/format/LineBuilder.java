package io.hamstring.dns.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.hamstring.support.Json;
import java.util.List;

/** Builds a line in the format of HAMSTRING's sensor. It leaves out what is missing. */
final class LineBuilder {

  private final ObjectNode line = Json.object();

  LineBuilder(JsonNode time) {
    field(LogLine.TS, time);
  }

  LineBuilder uid(JsonNode id) {
    return text("uid", JsonPaths.text(id));
  }

  LineBuilder client(JsonNode address, JsonNode port) {
    return field(LogLine.SRC_IP, address).number("src_port", port);
  }

  LineBuilder server(JsonNode address, JsonNode port) {
    return field("dns_server_ip", address).number("dns_server_port", port);
  }

  /**
   * Sets the name and the record type. A trailing dot is removed, because resolvers log it and
   * sensors do not.
   */
  LineBuilder question(JsonNode name, JsonNode type) {
    var value = single(name);
    var text = DnsFields.dotted(JsonPaths.text(value));
    int end = text.length() - (text.length() > 1 && text.endsWith(".") ? 1 : 0);
    field(DnsFields.NAME, value.isTextual() ? TextNode.valueOf(text.substring(0, end)) : value);
    return code(DnsFields.RECORD_TYPE, DnsCodes.RECORD_TYPES, type);
  }

  LineBuilder answers(List<JsonNode> data) {
    var texts = data.stream().filter(JsonNode::isTextual).toList();
    return texts.isEmpty() ? this : field(DnsFields.ANSWERS, Json.list(texts));
  }

  LineBuilder responseCode(JsonNode code) {
    return code(DnsFields.RESPONSE_CODE, DnsCodes.RESPONSE_CODES, code);
  }

  /** Marks the line as a query whose response is in another line, or in none. */
  LineBuilder withoutResponse() {
    return text(DnsFields.RESPONSE_CODE, DnsFields.NOT_LOGGED);
  }

  /**
   * Sets the response code from an event that is labeled as a query. Some logs add the real
   * response to such an event. However, NOERROR without answers is treated as no response, because
   * the header of every query contains that code.
   */
  LineBuilder responseCodeOfQuery(JsonNode code) {
    responseCode(code);
    var name = DnsFields.responseCode(line);
    return (name.isEmpty() || "NOERROR".equals(name)) && !DnsFields.hasAnswers(line)
        ? withoutResponse()
        : this;
  }

  LineBuilder responseSize(JsonNode bytes) {
    return number(DnsFields.SIZE, bytes);
  }

  LogLine build() {
    return LogLine.of(line);
  }

  /**
   * Sets a field to the registered name of a code. A value that is neither text nor a number is
   * kept, so that it is reported as unknown.
   */
  private LineBuilder code(String name, DnsCodes codes, JsonNode code) {
    var value = single(code);
    return value.isBoolean() || !value.isEmpty()
        ? field(name, value)
        : text(name, codes.name(JsonPaths.text(value)));
  }

  /**
   * Unwraps a single-element list, because Elasticsearch and Splunk can export every value as a
   * list.
   */
  private static JsonNode single(JsonNode value) {
    return value.isArray() && value.size() == 1 ? value.get(0) : value;
  }

  private LineBuilder field(String name, JsonNode value) {
    if (!value.isMissingNode()) {
      line.set(name, value);
    }
    return this;
  }

  private LineBuilder text(String name, String value) {
    return value.isEmpty() ? this : field(name, TextNode.valueOf(value));
  }

  private LineBuilder number(String name, JsonNode value) {
    JsonPaths.number(value).ifPresent(number -> line.put(name, number));
    return this;
  }
}
