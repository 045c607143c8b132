package io.hamstring.dns.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Splitter;
import io.hamstring.support.Json;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The columns of a log that Zeek writes by default: tab-separated text with a header. A line
 * becomes the same JSON object that Zeek's JSON writer produces.
 *
 * @param names of the columns, in their order; a line may have more columns
 */
public record ZeekColumns(List<String> names, char separator) {

  private static final String DNS_NAMES =
      "ts uid id.orig_h id.orig_p id.resp_h id.resp_p proto trans_id rtt query qclass qclass_name"
          + " qtype qtype_name rcode rcode_name AA TC RD RA Z answers TTLs rejected";

  /** The columns of {@code dns.log}, unless a site changes them. */
  public static final ZeekColumns DNS = new ZeekColumns(names(DNS_NAMES), '\t');

  private static final ZeekColumns DNS_OF_BRO_2_4 =
      new ZeekColumns(names(DNS_NAMES.replace(" rtt", "")), '\t');

  private static final String FIELDS = "#fields";
  private static final Pattern HEADER =
      Pattern.compile(
          "#(?:separator|set_separator|empty_field|unset_field|path|open|fields|types|close)\\b");
  private static final Set<String> PROTOCOLS = Set.of("udp", "tcp");

  /** How rsyslog writes a tab. */
  private static final String SYSLOG_TAB = "#011";

  private static final String UNSET = "-";
  private static final String EMPTY = "(empty)";

  private static final Set<String> LISTS = Set.of("answers", "TTLs");
  private static final Set<String> FLAGS = Set.of("AA", "TC", "RD", "RA", "rejected");
  private static final Set<String> NUMBERS =
      Set.copyOf(names("ts id.orig_p id.resp_p trans_id rtt qclass qtype rcode Z TTLs"));

  private static List<String> names(String text) {
    return List.of(text.split(" "));
  }

  /**
   * The columns that a header line names; empty if the line is another one. The header may also
   * consist of the names alone, as {@code zeek-cut -m} writes it.
   */
  public static Optional<ZeekColumns> ofHeader(byte[] line) {
    var text = new String(line, UTF_8);
    if (text.startsWith(FIELDS) && text.length() > FIELDS.length()) {
      return Optional.of(of(text.substring(FIELDS.length() + 1), text.charAt(FIELDS.length())));
    }
    return Optional.of(of(text, '\t'))
        .filter(columns -> columns.names.containsAll(List.of(LogLine.ZEEK_SRC_IP, "query")));
  }

  private static ZeekColumns of(String header, char separator) {
    var names = Splitter.on(separator).trimResults().splitToList(header.strip());
    return new ZeekColumns(names, separator);
  }

  /** Whether a line belongs to the header or the footer of a log. */
  public static boolean isHeader(String line) {
    return HEADER.matcher(line).lookingAt();
  }

  /**
   * Converts a line of a {@code dns.log} whose header is unknown. The line may follow a prefix,
   * such as that of syslog.
   */
  static Optional<ObjectNode> parseDefault(String text) {
    var line = text.indexOf('\t') < 0 ? text.replace(SYSLOG_TAB, "\t") : text;
    int tab = line.indexOf('\t');
    if (tab < 0) {
      return Optional.empty();
    }
    boolean hasPrefix = LogTime.of(line.substring(0, tab), 0).isEmpty();
    var values = hasPrefix ? line.substring(line.lastIndexOf(' ', tab) + 1) : line;
    return DNS.parse(values)
        .or(() -> DNS_OF_BRO_2_4.parse(values).filter(ZeekColumns::hasProtocol));
  }

  private static boolean hasProtocol(ObjectNode line) {
    return PROTOCOLS.contains(line.path("proto").asText());
  }

  /** Converts a line to JSON; empty if its values do not belong to these columns. */
  public Optional<ObjectNode> parse(byte[] line) {
    return parse(new String(line, UTF_8));
  }

  private Optional<ObjectNode> parse(String line) {
    var values = Splitter.on(separator).splitToList(line);
    if (values.size() < names.size()) {
      return Optional.empty();
    }
    var object = Json.object();
    try {
      for (int i = 0; i < names.size(); i++) {
        if (!values.get(i).equals(UNSET) && !values.get(i).isEmpty()) {
          put(names.get(i), values.get(i), object);
        }
      }
    } catch (NumberFormatException otherColumns) {
      return Optional.empty();
    }
    return Optional.of(object);
  }

  private static void put(String name, String value, ObjectNode object) {
    boolean isEmpty = value.equals(EMPTY);
    if (!LISTS.contains(name)) {
      object.set(name, node(name, isEmpty ? "" : value, object));
      return;
    }
    var list = object.putArray(name);
    for (var item : isEmpty ? new String[0] : value.split(",", -1)) {
      list.add(node(name, item, object));
    }
  }

  private static JsonNode node(String name, String text, ObjectNode factory) {
    if (name.equals(LogLine.TS) && !isDecimal(text)) {
      // zeek-cut can convert times. The collector reports one that it cannot read.
      return factory.textNode(text);
    }
    if (NUMBERS.contains(name)) {
      if (text.length() > 40) {
        throw new NumberFormatException();
      }
      return factory.numberNode(new BigDecimal(text));
    }
    if (FLAGS.contains(name)) {
      if (!text.equals("T") && !text.equals("F")) {
        throw new NumberFormatException();
      }
      return factory.booleanNode(text.equals("T"));
    }
    return factory.textNode(unescaped(text));
  }

  private static boolean isDecimal(String text) {
    return text.chars().allMatch(c -> c == '.' || (c >= '0' && c <= '9'));
  }

  /** Zeek writes bytes that are not printable, and separators inside values, as {@code \x2c}. */
  private static String unescaped(String text) {
    if (text.indexOf('\\') < 0) {
      return text;
    }
    var escaped = text.getBytes(UTF_8);
    var bytes = new ByteArrayOutputStream(escaped.length);
    for (int i = 0; i < escaped.length; i++) {
      int value = escaped[i] == '\\' ? escapedByte(escaped, i) : -1;
      bytes.write(value < 0 ? escaped[i] : value);
      i += value < 0 ? 0 : 3;
    }
    return bytes.toString(UTF_8);
  }

  private static int escapedByte(byte[] text, int start) {
    if (start + 4 > text.length || text[start + 1] != 'x') {
      return -1;
    }
    int high = Character.digit(text[start + 2], 16);
    int low = Character.digit(text[start + 3], 16);
    return high < 0 || low < 0 ? -1 : high * 16 + low;
  }
}
