package io.hamstring.dns.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.hamstring.stage.InputRecord;
import io.hamstring.support.Json;
import io.hamstring.support.Timestamps;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A log line in the format of HAMSTRING's sensor, read from any of the supported formats: JSON of
 * the sensor, JSON or tab-separated text of Zeek, and EVE JSON of Suricata. A log shipper may have
 * put the line into the field {@code message} of a JSON object.
 *
 * @param fields null if the line is ignored
 * @param ignoredBecause why the line says nothing about a DNS query that was made, although it is
 *     correct; a short and stable text; null if the line has fields
 */
public record LogLine(ObjectNode fields, String ignoredBecause) {

  /** The client's address in HAMSTRING's format. */
  public static final String SRC_IP = "src_ip";

  /** The client's address in Zeek's format. */
  public static final String ZEEK_SRC_IP = "id.orig_h";

  /** The timestamp in both formats. */
  public static final String TS = "ts";

  /** The header with the id that the logserver assigns to a line, a UUID as text. */
  public static final String MESSAGE_ID_HEADER = "hamstring-server-message-id";

  private static final int UUID_LENGTH = 36;
  private static final Pattern UUID_TEXT =
      Pattern.compile("[0-9a-fA-F]{8}(?:-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}");

  /** The field in which Filebeat, Logstash and Vector put a line that they do not parse. */
  private static final String MESSAGE = "message";

  private static final String EVENT_TYPE = "event_type";
  private static final String DNS = "dns";
  private static final int DNS_PORT = 53;

  // The names of other formats and those of HAMSTRING's sensor, in the order of the sensor.
  private static final Map<String, String> ZEEK_DNS =
      names(
          "ts=ts uid=uid id.orig_h=src_ip id.orig_p=src_port id.resp_h=dns_server_ip"
              + " id.resp_p=dns_server_port query=domain_name qtype_name=record_type"
              + " answers=response_ip TTLs=ttls rejected=rejected rcode=status_code_id"
              + " rcode_name=status_code");
  private static final Map<String, String> ZEEK_OTHER =
      names(
          "ts=ts uid=uid id.orig_h=src_ip id.orig_p=src_port id.resp_h=dst_ip id.resp_p=dst_port");
  private static final Map<String, String> SURICATA_FROM_CLIENT =
      names(
          "timestamp=ts flow_id=uid src_ip=src_ip src_port=src_port dest_ip=dns_server_ip"
              + " dest_port=dns_server_port");
  private static final Map<String, String> SURICATA_FROM_SERVER =
      names(
          "timestamp=ts flow_id=uid dest_ip=src_ip dest_port=src_port src_ip=dns_server_ip"
              + " src_port=dns_server_port");
  private static final Map<String, String> SURICATA_QUESTION =
      names("rrname=domain_name rrtype=record_type");

  private static Map<String, String> names(String pairs) {
    var names = new LinkedHashMap<String, String>();
    for (var pair : pairs.split(" ")) {
      names.put(pair.replaceFirst("=.*", ""), pair.replaceFirst(".*=", ""));
    }
    return names;
  }

  /**
   * The id that the logserver assigned to a line. It is in a header, or in the key if HAMSTRING's
   * own logserver wrote the record.
   */
  public static Optional<String> messageId(InputRecord record) {
    return uuid(record.header(MESSAGE_ID_HEADER)).or(() -> uuid(record.key()));
  }

  private static Optional<String> uuid(byte[] text) {
    return text == null || text.length != UUID_LENGTH
        ? Optional.empty()
        : Optional.of(new String(text, UTF_8)).filter(id -> UUID_TEXT.matcher(id).matches());
  }

  /** Reads a line; empty if its format is unknown. It never throws, whatever the line contains. */
  public static Optional<LogLine> parse(byte[] line) {
    if (ZeekColumns.mayBeText(line)) {
      return ZeekColumns.isHeader(line)
          ? Optional.of(ignored("header of a Zeek log"))
          : ZeekColumns.DNS.parse(line).map(LogLine::ofJson);
    }
    return Json.line(line).flatMap(LogLine::ofShippedJson);
  }

  private static Optional<LogLine> ofShippedJson(ObjectNode object) {
    boolean isLogLine = object.has(SRC_IP) || object.has(ZEEK_SRC_IP);
    var message = isLogLine ? Optional.<String>empty() : Json.text(object, MESSAGE);
    if (message.isEmpty()) {
      return Optional.of(ofJson(object));
    }
    var line = message.get().getBytes(UTF_8);
    return ZeekColumns.mayBeText(line) ? parse(line) : Json.line(line).map(LogLine::ofJson);
  }

  private static LogLine ofJson(ObjectNode object) {
    if (object.has(EVENT_TYPE) && (object.has("timestamp") || object.has(DNS))) {
      return ofSuricata(object);
    }
    boolean isZeek = object.has(ZEEK_SRC_IP) && !object.has(SRC_IP);
    return new LogLine(isZeek ? ofZeek(object) : object, null);
  }

  private static LogLine ignored(String reason) {
    return new LogLine(null, reason);
  }

  /** Fields without a counterpart in the sensor's format keep their names. */
  private static ObjectNode ofZeek(ObjectNode object) {
    boolean isDns = Json.text(object, "_path").map(DNS::equals).orElse(!object.has("method"));
    var names = isDns ? ZEEK_DNS : ZEEK_OTHER;
    var line = Json.object();
    copy(object, names, line);
    for (var field : object.properties()) {
      if (!names.containsKey(field.getKey())) {
        line.putIfAbsent(field.getKey(), field.getValue());
      }
    }
    return line;
  }

  /**
   * Converts an event of Suricata's {@code eve.json} (versions 1, 2 and 3). Only responses are
   * converted, because Suricata writes an event for the query and another one for its response.
   */
  private static LogLine ofSuricata(ObjectNode event) {
    var dns = event.path(DNS);
    if (!event.path(EVENT_TYPE).asText().equals(DNS) || !dns.isObject()) {
      return ignored("not a DNS event of Suricata");
    }
    var type = dns.path("type").asText();
    if (type.equals("query") || type.equals("request")) {
      return ignored("query of Suricata without its response");
    }
    var line = Json.object();
    boolean fromServer = event.path("dest_port").asInt() != DNS_PORT;
    copy(event, fromServer ? SURICATA_FROM_SERVER : SURICATA_FROM_CLIENT, line);
    if (line.has("uid")) {
      line.put("uid", line.get("uid").asText());
    }
    // The place of the name and type that the client asked for depends on the version.
    Stream.of(dns.path("queries").path(0), dns, dns.path("answers").path(0))
        .filter(place -> place.has("rrname"))
        .findFirst()
        .ifPresent(question -> copy(question, SURICATA_QUESTION, line));
    var addresses = addresses(dns);
    if (!addresses.isEmpty()) {
      line.set("response_ip", addresses);
    }
    if (dns.has("rcode")) {
      line.set("status_code", dns.get("rcode"));
    }
    return new LogLine(line, null);
  }

  private static ArrayNode addresses(JsonNode dns) {
    var values = new ArrayList<JsonNode>();
    if (dns.path("answers").isArray()) {
      dns.path("answers").forEach(answer -> values.add(answer.path("rdata")));
    } else if (dns.path("grouped").isObject()) {
      dns.path("grouped").forEach(group -> group.forEach(values::add));
    } else {
      values.add(dns.path("rdata"));
    }
    var addresses = Json.object().arrayNode();
    values.stream().filter(JsonNode::isTextual).forEach(addresses::add);
    return addresses;
  }

  /** Copies fields under new names, and converts the timestamp. */
  private static void copy(JsonNode from, Map<String, String> names, ObjectNode to) {
    names.forEach(
        (name, newName) -> {
          var value = from.get(name);
          if (value != null) {
            to.set(newName, newName.equals(TS) ? timestamp(value) : value);
          }
        });
  }

  /** Converts a timestamp, or returns the value unchanged if it is not a time. */
  private static JsonNode timestamp(JsonNode value) {
    var micros =
        value.isNumber() ? Timestamps.ofEpoch(value.decimalValue()) : micros(value.asText());
    return micros.isEmpty() ? value : TextNode.valueOf(Timestamps.text(micros.getAsLong()));
  }

  private static OptionalLong micros(String text) {
    if (text.indexOf('T') > 0) {
      return Timestamps.ofIso(text);
    }
    try {
      return text.length() > 40 ? OptionalLong.empty() : Timestamps.ofEpoch(new BigDecimal(text));
    } catch (NumberFormatException notOne) {
      return OptionalLong.empty();
    }
  }
}
