package io.hamstring.dns.detector;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.dns.format.LogLine;
import io.hamstring.dns.state.ValueReader;
import io.hamstring.dns.state.ValueWriter;
import io.hamstring.support.Json;
import java.util.List;

/** A log line that the tunnel detector keeps for a finding. It is parsed only when it is needed. */
final class EvidenceLine {

  /** The fields that appear in a finding. */
  private static final List<String> REPORTED_FIELDS =
      List.of("domain_name", "uid", "logline_id", "server_message_id");

  /** Keeps the lines of a value far below Kafka's limit for a changelog record. */
  private static final int MAX_BYTES = 16 << 10;

  private final long time;
  private final byte[] text;
  private JsonNode fields;

  private EvidenceLine(long time, byte[] text, JsonNode fields) {
    this.time = time;
    this.text = text;
    this.fields = fields;
  }

  /** Keeps what a finding needs. */
  static EvidenceLine reportedFields(JsonNode line, long time) {
    var kept = copy(line, REPORTED_FIELDS);
    return new EvidenceLine(time, Json.bytes(kept), kept);
  }

  /** Keeps the line for the next detector. Of an oversized line, it keeps what detectors read. */
  static EvidenceLine allFields(JsonNode line, long time) {
    var text = Json.bytes(line);
    if (text.length <= MAX_BYTES) {
      return new EvidenceLine(time, text, line);
    }
    JsonNode kept =
        copy(line, List.of(LogLine.TS, LogLine.SRC_IP, "record_type", "status_code"))
            .setAll(copy(line, REPORTED_FIELDS));
    return new EvidenceLine(time, Json.bytes(kept), kept);
  }

  private static ObjectNode copy(JsonNode line, List<String> names) {
    var kept = Json.object();
    for (var name : names) {
      Json.text(line, name)
          .filter(value -> value.length() <= DnsQuery.MAX_NAME_LENGTH)
          .ifPresent(value -> kept.put(name, value));
    }
    return kept;
  }

  static EvidenceLine read(ValueReader in) {
    return new EvidenceLine(in.getLong(), in.getBytes(), null);
  }

  void writeTo(ValueWriter out) {
    out.putLong(time).putBytes(text);
  }

  /** Microseconds since 1970. */
  long time() {
    return time;
  }

  JsonNode fields() {
    if (fields == null) {
      fields = Json.document(text).orElseThrow();
    }
    return fields;
  }
}
