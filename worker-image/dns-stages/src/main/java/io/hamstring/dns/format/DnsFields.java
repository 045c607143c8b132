package io.hamstring.dns.format;

import static io.hamstring.dns.format.JsonPaths.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.CharMatcher;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;

/** The fields that describe a query and its response in a line of HAMSTRING's sensor. */
public final class DnsFields {

  /** The field with the queried name. */
  public static final String NAME = "domain_name";

  /** The field with the queried record type. */
  public static final String RECORD_TYPE = "record_type";

  /** The field with the name of the response code, such as {@code NXDOMAIN}. */
  public static final String RESPONSE_CODE = "status_code";

  /**
   * The placeholder response code for a line that logs only the query, so that the response is
   * unknown.
   */
  public static final String NOT_LOGGED = "NOT_LOGGED";

  /** The field with the numeric response code. */
  public static final String RESPONSE_CODE_ID = "status_code_id";

  /**
   * The field with the data of the answers, as a list of strings. Despite its name, it can contain
   * more than IP addresses.
   */
  public static final String ANSWERS = "response_ip";

  /** The field with the size of the whole response, in bytes. */
  public static final String SIZE = "size";

  /**
   * The size of a DNS message without its answers and the text of the queried name: 12 bytes for
   * the header, and 6 for the rest of the question.
   */
  private static final int HEADER_AND_QUESTION_BYTES = 18;

  /** Matches the type and the length that Zeek writes before each string of a TXT record. */
  private static final Pattern ZEEK_TXT_PREFIX = Pattern.compile("(?:^| )TXT \\d{1,3} ");

  /**
   * Matches the length that Windows writes before each label, with the pointer that precedes it in
   * a compressed name.
   */
  private static final Pattern LABEL_LENGTH =
      Pattern.compile("(?:\\[C\\p{XDigit}{3}])?\\(\\d{1,2}\\)");

  private static final Set<String> ADDRESS_TYPES = Set.of("", "A", "AAAA", "HTTPS");

  private DnsFields() {}

  /** The queried name with dots between its labels; empty if the line has none. */
  public static String name(JsonNode line) {
    return dotted(text(line.path(NAME)));
  }

  /**
   * Converts names such as {@code (3)www(7)example(3)org(0)} to dotted form, and strips surrounding
   * quotes and whitespace.
   */
  static String dotted(String text) {
    var name = text.strip();
    if (name.length() > 2 && name.startsWith("\"") && name.endsWith("\"")) {
      name = name.substring(1, name.length() - 1);
    }
    return name.endsWith("(0)") && LABEL_LENGTH.matcher(name).lookingAt()
        ? CharMatcher.is('.').trimFrom(LABEL_LENGTH.matcher(name).replaceAll("."))
        : name;
  }

  /** Whether clients query this record type in order to connect. A missing type also counts. */
  public static boolean isAddressType(String recordType) {
    return ADDRESS_TYPES.contains(recordType);
  }

  /** Whether a result of {@link #responseCode} has a known meaning. */
  public static boolean isKnownResponseCode(String code) {
    return DnsCodes.RESPONSE_CODES.isKnown(code);
  }

  /** Whether the line has the data of an answer. */
  public static boolean hasAnswers(JsonNode line) {
    return !line.path(ANSWERS).isEmpty();
  }

  /** The record type, such as {@code AAAA} or {@code TYPE65399}; empty if the line has none. */
  public static String recordType(JsonNode line) {
    return DnsCodes.RECORD_TYPES.name(text(line.path(RECORD_TYPE)));
  }

  /** The response code, such as {@code NXDOMAIN}; empty if the line has no response. */
  public static String responseCode(JsonNode line) {
    var name = DnsCodes.RESPONSE_CODES.name(text(line.path(RESPONSE_CODE)));
    return name.isEmpty() ? DnsCodes.RESPONSE_CODES.name(text(line.path(RESPONSE_CODE_ID))) : name;
  }

  /**
   * The total size of the answers' data, in bytes. If the log has only the size of the whole
   * response, the result is an estimate that includes the headers of the answer records. Empty if
   * the log has neither answers nor a size.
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
