package io.hamstring.dns.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads the JSON of HAMSTRING's sensor. Only the timestamp is converted.
 *
 * @param keepsTime accepts the times that need no conversion
 */
record SensorJson(Predicate<JsonNode> keepsTime) implements JsonFormat {

  @Override
  public Optional<LogLine> read(ObjectNode record, Envelope envelope) {
    return record.has(LogLine.SRC_IP) && record.has(DnsFields.NAME)
        ? Optional.of(convert(record, envelope))
        : Optional.empty();
  }

  /** Converts any object; the collector's rules decide which fields it needs. */
  LogLine convert(ObjectNode record, Envelope envelope) {
    var own = record.path(LogLine.TS);
    var time = keepsTime.test(own) ? own : envelope.timeOf(record, own);
    if (!time.isMissingNode()) {
      record.set(LogLine.TS, time);
    }
    return LogLine.of(record);
  }
}
