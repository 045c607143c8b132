package io.hamstring.dns.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.support.Json;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads the JSON of Zeek and Corelight. Fields without a counterpart in the sensor's format keep
 * their names, and logs other than {@code dns.log} are converted too.
 */
final class ZeekJson implements JsonFormat {

  private static final String QUERY = "query";

  private static final Names DNS =
      Names.of(
          "ts=ts uid=uid id.orig_h=src_ip id.orig_p=src_port id.resp_h=dns_server_ip"
              + " id.resp_p=dns_server_port query=domain_name qtype_name=record_type"
              + " answers=response_ip TTLs=ttls rejected=rejected rcode=status_code_id"
              + " rcode_name=status_code");
  private static final Names OTHER =
      Names.of(
          "ts=ts uid=uid id.orig_h=src_ip id.orig_p=src_port id.resp_h=dst_ip id.resp_p=dst_port");

  private record Name(String inZeek, String inSensor) {}

  /**
   * Maps Zeek's field names to the sensor's.
   *
   * @param pairs in the sensor's field order
   */
  private record Names(List<Name> pairs, Set<String> inZeek) {

    static Names of(String text) {
      var pairs =
          List.of(text.split(" ")).stream()
              .map(pair -> new Name(pair.split("=")[0], pair.split("=")[1]))
              .toList();
      return new Names(pairs, pairs.stream().map(Name::inZeek).collect(Collectors.toSet()));
    }
  }

  @Override
  public Optional<LogLine> read(ObjectNode record, Envelope envelope) {
    if (!JsonPaths.has(record, LogLine.ZEEK_SRC_IP)) {
      return Optional.empty();
    }
    boolean hasQuery = JsonPaths.has(record, QUERY);
    if (record.has(LogLine.SRC_IP) && (!hasQuery || record.has(DnsFields.NAME))) {
      return Optional.empty();
    }
    boolean isDns =
        Json.text(record, "_path")
            .filter(_ -> !hasQuery)
            .map(path -> path.startsWith("dns"))
            .orElse(hasQuery || !record.has("method"));
    var names = isDns ? DNS : OTHER;
    var line = Json.object();
    for (var name : names.pairs) {
      var own = JsonPaths.find(record, name.inZeek);
      var value = name.inZeek.equals(LogLine.TS) ? envelope.timeOf(record, own) : own;
      if (!value.isMissingNode()) {
        line.set(name.inSensor, value);
      }
    }
    if (isDns) {
      nameCodes(JsonPaths.find(record, "qtype"), line);
    }
    for (var field : record.properties()) {
      if (!names.inZeek.contains(field.getKey())) {
        line.putIfAbsent(field.getKey(), field.getValue());
      }
    }
    return Optional.of(LogLine.of(line));
  }

  /**
   * Fills in the names of the record type and response code, because reduced logs contain only
   * their numbers.
   */
  private static void nameCodes(JsonNode typeNumber, ObjectNode line) {
    if (!line.hasNonNull(DnsFields.RECORD_TYPE) && JsonPaths.number(typeNumber).isPresent()) {
      line.put(DnsFields.RECORD_TYPE, DnsCodes.RECORD_TYPES.name(JsonPaths.text(typeNumber)));
    }
    if (!line.hasNonNull(DnsFields.RESPONSE_CODE) && !DnsFields.responseCode(line).isEmpty()) {
      line.put(DnsFields.RESPONSE_CODE, DnsFields.responseCode(line));
    }
  }
}
