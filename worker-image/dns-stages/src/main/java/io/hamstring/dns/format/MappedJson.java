package io.hamstring.dns.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.hamstring.contract.settings.ConfigSection;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads JSON whose fields the user has named in {@code config.fields}, as dotted paths.
 *
 * @param recordType empty if the log has none
 * @param responseCode empty if the log has none
 */
record MappedJson(String time, String client, String name, String recordType, String responseCode)
    implements JsonFormat {

  private static final String KEY = "fields";

  private static final Pattern ADDRESS_WITH_PORT =
      Pattern.compile("(?:\\[([^]]+)]|([\\d.]+)|([^#]+(?=#)))[:#]\\d{1,5}");

  private static final String[] MESSAGE_TYPE_FIELDS = {
    "type", "message.type", "messageType", "operation", "dnstap.operation", "dnstap.type"
  };
  private static final Pattern DNSTAP_MESSAGE =
      Pattern.compile("(?:client|auth|stub|tool|resolver|forwarder)_?(?:query|response)");

  static Optional<MappedJson> of(ConfigSection config) {
    if (!config.has(KEY)) {
      return Optional.empty();
    }
    var fields = config.section(KEY);
    var mapping =
        new MappedJson(
            fields.requiredText("time"),
            fields.requiredText("client"),
            fields.requiredText("name"),
            fields.text("recordType", ""),
            fields.text("responseCode", ""));
    fields.rejectUnknownKeys();
    return Optional.of(mapping);
  }

  @Override
  public Optional<LogLine> read(ObjectNode record, Envelope envelope) {
    return JsonPaths.has(record, name) && JsonPaths.has(record, client)
        ? Optional.of(convert(record, envelope))
        : Optional.empty();
  }

  /**
   * Converts an object even if mapped fields are missing, so that the collector's rules can report
   * which field it lacks.
   */
  LogLine convert(ObjectNode record, Envelope envelope) {
    var ownTime = value(record, time);
    var message = dnstapMessage(record);
    if (message.startsWith("resolver") || message.startsWith("forwarder")) {
      return LogLine.NOT_OF_A_CLIENT;
    }
    var line =
        new LineBuilder(ownTime.isMissingNode() ? ownTime : envelope.timeOf(record, ownTime))
            .client(withoutPort(value(record, client)), MissingNode.getInstance())
            .question(value(record, name), value(record, recordType));
    var code = value(record, responseCode);
    boolean isQuery = message.endsWith("query") && !responseCode.isEmpty();
    return (isQuery ? line.responseCodeOfQuery(code) : line.responseCode(code)).build();
  }

  /** The type of a message of dnstap in lower case, such as client_query; empty for other JSON. */
  private static String dnstapMessage(ObjectNode record) {
    return Stream.of(MESSAGE_TYPE_FIELDS)
        .map(path -> JsonPaths.text(JsonPaths.find(record, path)).toLowerCase(Locale.ROOT))
        .filter(type -> DNSTAP_MESSAGE.matcher(type).matches())
        .findFirst()
        .orElse("");
  }

  private static JsonNode value(ObjectNode record, String path) {
    return path.isEmpty() ? MissingNode.getInstance() : JsonPaths.find(record, path);
  }

  private static JsonNode withoutPort(JsonNode address) {
    var parts = ADDRESS_WITH_PORT.matcher(JsonPaths.text(address));
    return parts.matches() ? TextNode.valueOf(parts.replaceFirst("$1$2$3")) : address;
  }
}
