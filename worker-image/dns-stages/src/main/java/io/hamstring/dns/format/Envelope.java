package io.hamstring.dns.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.hamstring.support.Timestamps;
import java.util.OptionalLong;

/**
 * The timestamps from the wrappers that log shippers put around a record. Times are microseconds
 * since 1970.
 *
 * @param received the time of the Kafka record
 * @param time the time of the innermost wrapper that has one
 * @param depth the number of wrappers
 */
record Envelope(long received, OptionalLong time, int depth) {

  /** Where log shippers and container runtimes put the time. */
  private static final String[] TIME_FIELDS = {
    "time", "@timestamp", "timestamp", "_time", "date", "__REALTIME_TIMESTAMP", "_write_ts"
  };

  /**
   * Returns the envelope for a record that is nested in the JSON object {@code wrapper}, with the
   * wrapper's timestamp if it has one.
   */
  Envelope inside(JsonNode wrapper) {
    return with(LogTime.of(JsonPaths.first(wrapper, TIME_FIELDS), received));
  }

  /**
   * Returns the envelope for a record that follows {@code prefix}, such as a syslog header, with
   * the prefix's timestamp if it has one.
   */
  Envelope after(String prefix) {
    return with(LogTime.inPrefix(prefix, received));
  }

  private Envelope with(OptionalLong inner) {
    return new Envelope(received, inner.isPresent() ? inner : time, depth + 1);
  }

  /**
   * Returns a record's timestamp in the format of HAMSTRING's sensor. An invalid value is returned
   * unchanged, so that the collector's rules report it. If the value is missing, the log shipper's
   * timestamp is used, because a shipper that parses a record often moves the time to another
   * field.
   *
   * @param own the value of the record's own timestamp field; may be a missing node
   */
  JsonNode timeOf(JsonNode record, JsonNode own) {
    var micros = own.isMissingNode() ? inside(record).time : LogTime.of(own, received);
    return micros.isPresent() ? text(micros.getAsLong()) : own;
  }

  /**
   * The timestamp for a record whose format has none: the wrapper's time, or else the time of the
   * Kafka record.
   */
  JsonNode timeOrReceived() {
    return text(time.orElse(received));
  }

  private static JsonNode text(long micros) {
    return TextNode.valueOf(Timestamps.text(micros));
  }
}
