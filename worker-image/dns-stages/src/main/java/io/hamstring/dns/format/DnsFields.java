package io.hamstring.dns.format;

import static io.hamstring.dns.format.JsonPaths.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** The fields that describe a query and its response in a line of HAMSTRING's sensor. */
public final class DnsFields {

  /** The name that the client asked for. */
  public static final String NAME = "domain_name";

  /** The type that the client asked for. */
  public static final String RECORD_TYPE = "record_type";

  /** The name of the response code. */
  public static final String RESPONSE_CODE = "status_code";

  /** The number of the response code. */
  public static final String RESPONSE_CODE_ID = "status_code_id";

  /** The data of the answers as a list of texts; despite its name, not only addresses. */
  public static final String ANSWERS = "response_ip";

  /** The size of the whole response, in bytes. */
  public static final String SIZE = "size";

  /** A message has a header of 12 bytes; a question has 6 more bytes than the text of its name. */
  private static final int HEADER_AND_QUESTION_BYTES = 18;

  /** Zeek writes the type and the length before each string of a TXT record. */
  private static final Pattern ZEEK_TXT_PREFIX = Pattern.compile("(?:^| )TXT \\d{1,3} ");

  private DnsFields() {}

  /** The record type, such as {@code AAAA} or {@code TYPE65399}; empty if the line has none. */
  public static String recordType(JsonNode line) {
    return DnsCodes.recordType(text(line.path(RECORD_TYPE)));
  }

  /** The response code, such as {@code NXDOMAIN}; empty if the line has no response. */
  public static String responseCode(JsonNode line) {
    var name = DnsCodes.responseCode(text(line.path(RESPONSE_CODE)));
    return name.isEmpty() ? DnsCodes.responseCode(text(line.path(RESPONSE_CODE_ID))) : name;
  }

  /**
   * The size of the data in the answers. If the log has only the size of the response, the result
   * includes the headers of its records. Empty if the log has neither.
   */
  public static OptionalInt answerBytes(JsonNode line) {
    var answers = line.path(ANSWERS);
    if (answers.isArray() && !answers.isEmpty()) {
      return OptionalInt.of(answers(line).stream().mapToInt(String::length).sum());
    }
    int size = JsonPaths.number(line.path(SIZE)).orElse(-1);
    if (size >= 0) {
      int question = HEADER_AND_QUESTION_BYTES + text(line.path(NAME)).length();
      return OptionalInt.of(Math.max(0, size - question));
    }
    return answers.isArray() ? OptionalInt.of(0) : OptionalInt.empty();
  }

  /** The data of the answers; empty if the log has none. */
  public static List<String> answers(JsonNode line) {
    return line.path(ANSWERS).valueStream().map(DnsFields::data).toList();
  }

  private static String data(JsonNode answer) {
    var text = text(answer);
    return text.startsWith("TXT ") ? ZEEK_TXT_PREFIX.matcher(text).replaceAll("") : text;
  }
}
