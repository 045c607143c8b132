package io.hamstring.dns.detector;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Suppliers;
import io.hamstring.dns.format.LogLine;
import io.hamstring.dns.state.ValueReader;
import io.hamstring.dns.state.ValueWriter;
import io.hamstring.support.Json;
import java.util.List;
import java.util.function.Supplier;

/**
 * A log line that the tunnel detector keeps for a finding. It is parsed only when it is needed.
 *
 * @param time microseconds since 1970
 * @param text the line as JSON, serialized lazily because most lines are never stored or reported
 */
record EvidenceLine(long time, Supplier<byte[]> text, Supplier<JsonNode> parsed) {

  /** The fields that appear in a finding. */
  private static final List<String> REPORTED_FIELDS =
      List.of("domain_name", "uid", "logline_id", "server_message_id");

  /**
   * The maximum size of a line that is stored with all of its fields. It keeps a stored value far
   * below Kafka's size limit for a changelog record.
   */
  private static final int MAX_BYTES = 16 << 10;

  /**
   * Wraps the log line of a query.
   *
   * @param forNextDetector true to keep all fields for a downstream detector; false to keep only
   *     the fields that a finding needs
   */
  static EvidenceLine of(DnsQuery query, boolean forNextDetector) {
    var line = query.line();
    Supplier<JsonNode> fields =
        Suppliers.memoize(() -> forNextDetector ? allFields(line) : copy(line, REPORTED_FIELDS));
    return new EvidenceLine(query.time(), () -> Json.bytes(fields.get()), fields);
  }

  /** The whole line or, if it is oversized, only the fields that detectors read. */
  private static JsonNode allFields(JsonNode line) {
    return Json.bytes(line).length <= MAX_BYTES
        ? line
        : copy(line, List.of(LogLine.TS, LogLine.SRC_IP, "record_type", "status_code"))
            .setAll(copy(line, REPORTED_FIELDS));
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
    long time = in.getLong();
    var text = in.getBytes();
    return new EvidenceLine(
        time, () -> text, Suppliers.memoize(() -> Json.document(text).orElseThrow()));
  }

  void writeTo(ValueWriter out) {
    out.putLong(time).putBytes(text.get());
  }

  JsonNode fields() {
    return parsed.get();
  }
}
