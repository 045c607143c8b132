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

  /** Resolvers write a dot after a name, and sensors do not. */
  LineBuilder question(JsonNode name, JsonNode type) {
    var text = JsonPaths.text(name);
    boolean hasDot = text.length() > 1 && text.endsWith(".");
    field(DnsFields.NAME, hasDot ? TextNode.valueOf(text.substring(0, text.length() - 1)) : name);
    return text(DnsFields.RECORD_TYPE, DnsCodes.recordType(JsonPaths.text(type)));
  }

  LineBuilder answers(List<JsonNode> data) {
    var texts = data.stream().filter(JsonNode::isTextual).toList();
    return texts.isEmpty() ? this : field(DnsFields.ANSWERS, Json.list(texts));
  }

  LineBuilder responseCode(JsonNode code) {
    return text(DnsFields.RESPONSE_CODE, DnsCodes.responseCode(JsonPaths.text(code)));
  }

  LineBuilder responseSize(JsonNode bytes) {
    return number(DnsFields.SIZE, bytes);
  }

  LogLine build() {
    return LogLine.of(line);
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
