package io.hamstring.dns.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.support.Json;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The columns of a log that Zeek writes by default: tab-separated text with a header. A line
 * becomes the same JSON object that Zeek's JSON writer produces.
 *
 * @param names of the columns, in their order; a line may have more columns
 */
public record ZeekColumns(List<String> names) {

  /** The columns of {@code dns.log}, unless a site changes them. */
  public static final ZeekColumns DNS =
      new ZeekColumns(
          names(
              "ts uid id.orig_h id.orig_p id.resp_h id.resp_p proto trans_id rtt query qclass"
                  + " qclass_name qtype qtype_name rcode rcode_name AA TC RD RA Z answers TTLs"
                  + " rejected"));

  private static final String FIELDS = "#fields\t";
  private static final Set<String> HEADERS =
      Set.copyOf(
          names(
              "#separator #set_separator #empty_field #unset_field #path #open #fields #types"
                  + " #close"));
  private static final String UNSET = "-";
  private static final String EMPTY = "(empty)";

  private static final Set<String> LISTS = Set.of("answers", "TTLs");
  private static final Set<String> FLAGS = Set.of("AA", "TC", "RD", "RA", "rejected");
  private static final Set<String> NUMBERS =
      Set.copyOf(names("ts id.orig_p id.resp_p trans_id rtt qclass qtype rcode Z TTLs"));

  private static List<String> names(String text) {
    return List.of(text.split(" "));
  }

  /** The columns that a header line names; empty if the line is another one. */
  public static Optional<ZeekColumns> ofHeader(byte[] line) {
    var text = new String(line, UTF_8);
    return text.startsWith(FIELDS)
        ? Optional.of(new ZeekColumns(List.of(text.substring(FIELDS.length()).split("\t"))))
        : Optional.empty();
  }

  /** Whether a line belongs to the header or the footer of a log. */
  public static boolean isHeader(byte[] line) {
    return line.length > 0
        && line[0] == '#'
        && HEADERS.contains(new String(line, UTF_8).split("[ \t]", 2)[0]);
  }

  /** Whether a line can only be text of Zeek, because it starts with a header or a time. */
  static boolean mayBeText(byte[] line) {
    return line.length > 0 && (line[0] == '#' || (line[0] >= '0' && line[0] <= '9'));
  }

  /** Converts a line to JSON; empty if its values do not belong to these columns. */
  public Optional<ObjectNode> parse(byte[] line) {
    boolean hasCarriageReturn = line.length > 0 && line[line.length - 1] == '\r';
    int length = hasCarriageReturn ? line.length - 1 : line.length;
    var values = new String(line, 0, length, UTF_8).split("\t", -1);
    if (values.length < names.size()) {
      return Optional.empty();
    }
    var object = Json.object();
    try {
      for (int i = 0; i < names.size(); i++) {
        if (!values[i].equals(UNSET)) {
          put(names.get(i), values[i], object);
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
