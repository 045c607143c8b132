package io.hamstring.dns.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.stage.InputRecord;
import java.util.HexFormat;
import java.util.Optional;

/**
 * The result of reading a record of a log: a line in the format of HAMSTRING's sensor, or the
 * reason why there is none. Exactly one of the first three components is not null. Reasons are
 * short and stable texts.
 *
 * @param ignoredBecause why the record says nothing about a response, although it is correct
 * @param invalidBecause why the record cannot be read
 * @param part if not null, {@link DnsmasqExchanges} must complete the fields
 */
public record LogLine(
    ObjectNode fields, String ignoredBecause, String invalidBecause, DnsmasqExchanges.Part part) {

  /** The client's address in HAMSTRING's format. */
  public static final String SRC_IP = "src_ip";

  /** The client's address in Zeek's format. */
  public static final String ZEEK_SRC_IP = "id.orig_h";

  /** The timestamp in both formats. */
  public static final String TS = "ts";

  /** The header with the id that the logserver assigns to a line, a UUID as text. */
  public static final String MESSAGE_ID_HEADER = "hamstring-server-message-id";

  /** The result for a record that has none of the known formats. */
  public static final LogLine UNKNOWN_FORMAT = invalid("value: unknown log format");

  /** The result for a resolver's exchange with other servers, in which nobody is a client. */
  static final LogLine NOT_OF_A_CLIENT = ignored("event of a resolver without a client");

  private static final String IN_UNKNOWN_FORM = " in an unknown form";
  private static final int UUID_LENGTH = 36;

  static LogLine of(ObjectNode fields) {
    return new LogLine(fields, null, null, null);
  }

  static LogLine ignored(String reason) {
    return new LogLine(null, reason, null, null);
  }

  static LogLine invalid(String reason) {
    return new LogLine(null, null, reason, null);
  }

  /** The result for a line that is about a query, but cannot be parsed. */
  static LogLine inUnknownForm(String resolver) {
    return invalid("value: query or response of " + resolver + IN_UNKNOWN_FORM);
  }

  /** Whether this line of a resolver is about a query, but cannot be parsed. */
  public boolean hasUnknownForm() {
    return invalidBecause != null && invalidBecause.endsWith(IN_UNKNOWN_FORM);
  }

  LogLine as(DnsmasqExchanges.Part partOfExchange) {
    return new LogLine(fields, null, null, partOfExchange);
  }

  /** Reads a line with the default settings; empty if it is invalid. */
  public static Optional<LogLine> parse(byte[] line) {
    return Optional.of(LogLineReader.DEFAULT.read(line, 0))
        .filter(result -> result.invalidBecause == null);
  }

  /** Whether this is a line with a queried name. */
  public boolean isQuery() {
    return fields != null && fields.hasNonNull(DnsFields.NAME);
  }

  /**
   * The id that the logserver assigned to a line. It is in a header, or in the key if HAMSTRING's
   * own logserver wrote the record.
   */
  public static Optional<String> messageId(InputRecord record) {
    return uuid(record.header(MESSAGE_ID_HEADER)).or(() -> uuid(record.key()));
  }

  private static Optional<String> uuid(byte[] text) {
    if (text == null || text.length != UUID_LENGTH) {
      return Optional.empty();
    }
    for (int i = 0; i < UUID_LENGTH; i++) {
      boolean needsDash = i == 8 || i == 13 || i == 18 || i == 23;
      if (needsDash ? text[i] != '-' : !HexFormat.isHexDigit(text[i])) {
        return Optional.empty();
      }
    }
    return Optional.of(new String(text, UTF_8));
  }
}
