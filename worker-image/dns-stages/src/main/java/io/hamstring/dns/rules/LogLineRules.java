package io.hamstring.dns.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.dns.format.IpAddress;
import io.hamstring.dns.format.LogLine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The validation rules for log lines: which fields are required and which values they may have.
 * Rules are checked in order.
 */
public final class LogLineRules {

  private static final String TIMESTAMP = "Timestamp";
  private static final String IP_ADDRESS = "IpAddress";
  private static final Set<String> OWN_FIELDS = Set.of("logline_id", "batch_id");

  /** Rejects only lines that no detector can judge: without a time, a client or a name. */
  private static final List<List<?>> DEFAULT =
      List.of(
          List.of(LogLine.TS, TIMESTAMP),
          List.of(LogLine.SRC_IP, IP_ADDRESS),
          List.of("domain_name", "RegEx", "."));

  private final List<Rule> rules;
  private final TimestampFormat timestamp;

  /**
   * @param rules by field; {@code ts} can be missing only if the settings have problems
   */
  private LogLineRules(Map<String, Rule> rules) {
    this.rules = List.copyOf(rules.values());
    var ts = rules.get(LogLine.TS);
    this.timestamp = ts != null && ts.check instanceof TimestampFormat format ? format : null;
  }

  /**
   * @param check never gets JSON's null, and never throws
   * @param relevant the values that a prefilter keeps; empty if it keeps all
   */
  private record Rule(String field, String type, Predicate<JsonNode> check, Set<String> relevant) {}

  /** The first rule that the line violates, such as {@code domain_name: RegEx}. */
  public Optional<String> firstBrokenRule(ObjectNode line) {
    for (var rule : rules) {
      var value = line.get(rule.field);
      if (value == null || value.isNull()) {
        return Optional.of(rule.field + ": missing");
      }
      if (!rule.check.test(value)) {
        return Optional.of(rule.field + ": " + rule.type);
      }
    }
    return Optional.empty();
  }

  /** The line's time in microseconds since 1970. */
  public OptionalLong timestampMicros(ObjectNode line) {
    var value = line.get(LogLine.TS);
    return value == null ? OptionalLong.empty() : timestamp.micros(value);
  }

  /** Whether a value has the format that the rule for {@code ts} demands. */
  public boolean isTimestamp(JsonNode value) {
    return timestamp.test(value);
  }

  /** Whether each field with relevant values has one of them. */
  public boolean isRelevant(JsonNode line) {
    for (var rule : rules) {
      if (!rule.relevant.isEmpty() && !isAmong(rule.relevant, line.path(rule.field))) {
        return false;
      }
    }
    return true;
  }

  private static boolean isAmong(Set<String> values, JsonNode value) {
    return value.isValueNode() && values.contains(text(value));
  }

  /** Whether the value starts with a match of the pattern, like Python's {@code re.match}. */
  private static boolean matches(Pattern pattern, JsonNode value) {
    try {
      return pattern.matcher(text(value)).lookingAt();
    } catch (StackOverflowError tooLong) {
      // Java matches nested groups recursively, so a very long value can overflow the stack.
      return false;
    }
  }

  /**
   * Converts a value to text as Python's {@code str} does, so that HAMSTRING's patterns match the
   * same values.
   */
  private static String text(JsonNode value) {
    if (value.isBoolean()) {
      return pythonText(value.booleanValue());
    }
    return value.isValueNode() ? value.asText() : value.toString();
  }

  private static String pythonText(Object value) {
    return value instanceof Boolean flag ? (flag ? "True" : "False") : String.valueOf(value);
  }

  /**
   * Reads the rules under {@code key} and adds problems to the section. They have the form of
   * HAMSTRING's {@code required_log_information}: a list of {@code [name, Type, arguments...]}. The
   * default rules accept DNS lines from Zeek and from HAMSTRING's sensor.
   */
  public static LogLineRules of(ConfigSection config, String key) {
    var raw = config.raw(key);
    var entries = raw == null ? DEFAULT : raw instanceof List<?> list ? list : List.of();
    var rules = new LinkedHashMap<String, Rule>();
    for (int i = 0; i < entries.size(); i++) {
      try {
        var rule = rule(entries.get(i));
        if (rules.putIfAbsent(rule.field, rule) != null) {
          throw new IllegalArgumentException(rule.field + " is required twice");
        }
      } catch (IllegalArgumentException invalid) {
        config.problem(key + "[" + i + "]", invalid.getMessage());
      }
    }
    if (entries.isEmpty()) {
      config.problem(key, "must be a list of at least [name, Type], such as [src_ip, IpAddress]");
    } else {
      // The collector sorts lines by time and groups them by client address.
      for (var required : DEFAULT.subList(0, 2)) {
        var rule = rules.get(required.get(0));
        if (rule == null || !rule.type.equals(required.get(1))) {
          config.problem(key, "must require %s to be of type %s".formatted(required.toArray()));
        }
      }
    }
    return new LogLineRules(rules);
  }

  private static Rule rule(Object raw) {
    if (!(raw instanceof List<?> entry) || entry.size() < 2) {
      throw new IllegalArgumentException("must be a list [name, Type, arguments...]");
    }
    var field = String.valueOf(entry.get(0));
    if (OWN_FIELDS.contains(field)) {
      throw new IllegalArgumentException(field + " is set by the collector and cannot be required");
    }
    var type = String.valueOf(entry.get(1));
    var relevant = Set.<String>of();
    Predicate<JsonNode> check;
    switch (type) {
      case TIMESTAMP -> {
        arguments(entry, 0, 1, "one format, such as " + TimestampFormat.ISO);
        check =
            TimestampFormat.of(
                entry.size() > 2 ? String.valueOf(entry.get(2)) : TimestampFormat.ISO);
      }
      case IP_ADDRESS -> {
        arguments(entry, 0, 0, "no arguments");
        check = value -> value.isTextual() && IpAddress.parse(value.textValue()).isPresent();
      }
      case "RegEx" -> {
        arguments(entry, 1, 1, "one pattern");
        var pattern = pattern(String.valueOf(entry.get(2)));
        check = value -> matches(pattern, value);
      }
      case "ListItem" -> {
        arguments(entry, 1, 2, "a list of allowed values and optionally a list of relevant values");
        var allowed = values(entry.get(2));
        relevant = entry.size() > 3 ? values(entry.get(3)) : relevant;
        if (!allowed.containsAll(relevant)) {
          throw new IllegalArgumentException(
              "relevant values must be among the allowed ones, %s are not in %s"
                  .formatted(relevant, allowed));
        }
        check = value -> isAmong(allowed, value);
      }
      default ->
          throw new IllegalArgumentException(
              "'%s' is not a type; valid types are Timestamp, IpAddress, RegEx and ListItem"
                  .formatted(type));
    }
    return new Rule(field, type, check, relevant);
  }

  private static void arguments(List<?> entry, int least, int most, String what) {
    int given = entry.size() - 2;
    if (given < least || given > most) {
      throw new IllegalArgumentException(entry.get(1) + " takes " + what + ", not " + given);
    }
  }

  private static Pattern pattern(String pattern) {
    try {
      // The first alternative never matches. Without it, Java prepares a search table for a leading
      // literal, which takes quadratic time.
      return Pattern.compile("(?!)|" + pattern);
    } catch (PatternSyntaxException wrong) {
      throw new IllegalArgumentException(
          "'" + pattern + "' is not a regular expression: " + wrong.getDescription(), wrong);
    }
  }

  private static Set<String> values(Object list) {
    if (!(list instanceof List<?> values) || values.isEmpty()) {
      throw new IllegalArgumentException("ListItem takes lists of values, was '" + list + "'");
    }
    var texts = new TreeSet<String>();
    values.forEach(value -> texts.add(pythonText(value)));
    return texts;
  }
}
