package io.hamstring.contract.settings;

import io.hamstring.contract.ByteSizeFormat;
import io.hamstring.contract.DurationFormat;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A section of a configuration file. Each method returns the default if the key is missing.
 * Problems are collected instead of thrown, so that the user sees all of them at once; the default
 * value is returned then, too.
 */
public final class ConfigSection {

  private final String path;
  private final Map<?, ?> values;
  private final Consumer<SettingProblem> problems;
  private final Set<String> knownKeys = new TreeSet<>();

  private ConfigSection(String path, Map<?, ?> values, Consumer<SettingProblem> problems) {
    this.path = path;
    this.values = values;
    this.problems = problems;
  }

  /**
   * @param path the path of the section, or empty for the whole file
   */
  public static ConfigSection at(String path, Map<?, ?> values, Set<SettingProblem> problems) {
    return new ConfigSection(path, values, problems::add);
  }

  /** A section for callers that only print the problems. */
  public static ConfigSection at(String path, Map<?, ?> values, List<String> messages) {
    return new ConfigSection(
        path,
        values,
        problem -> {
          if (!messages.contains(problem.message())) {
            messages.add(problem.message());
          }
        });
  }

  /** The section at {@code key}; empty if there is none. */
  public ConfigSection section(String key) {
    var value = raw(key);
    if (value != null && !(value instanceof Map<?, ?>)) {
      boolean lacksSpace = value.toString().matches("\\w+:[^\\s/].*");
      problem(key, "must be a mapping" + (lacksSpace ? "; put a space after the colon" : ""));
    }
    return new ConfigSection(
        pathOf(key), value instanceof Map<?, ?> map ? map : Map.of(), problems);
  }

  public boolean has(String key) {
    return raw(key) != null;
  }

  /** The keys in the order of the file. */
  public List<String> keys() {
    return values.keySet().stream().map(String::valueOf).toList();
  }

  /** A string; numbers and booleans are converted. */
  public String text(String key, String defaultValue) {
    var value = raw(key);
    if (value instanceof Map<?, ?> || value instanceof List<?>) {
      problem(key, "must be a string");
      return defaultValue;
    }
    return value == null ? defaultValue : value.toString();
  }

  public String requiredText(String key) {
    var text = text(key, "");
    if (text.isBlank()) {
      problem(key, "is required");
    }
    return text;
  }

  /**
   * @param conversion returns null or throws a NumberFormatException if the text is not valid
   */
  private <T> T parsed(
      String key, T defaultValue, Function<String, T> conversion, String expected) {
    var value = raw(key);
    if (value == null) {
      return defaultValue;
    }
    T result = null;
    try {
      result = conversion.apply(value.toString().trim());
    } catch (NumberFormatException invalid) {
      // The problem says what is valid.
    }
    if (result == null) {
      problem(key, "must be " + expected + ", was '" + value + "'");
      return defaultValue;
    }
    return result;
  }

  /** An integer within limits; the default can be null. */
  public Long number(String key, Long defaultValue, long min, long max) {
    return parsed(
        key,
        defaultValue,
        text -> {
          long number = Long.parseLong(text);
          return text.matches("-?\\d+") && number >= min && number <= max ? number : null;
        },
        "a whole number from " + min + " to " + max);
  }

  public int integer(String key, int defaultValue, int min, int max) {
    return number(key, (long) defaultValue, min, max).intValue();
  }

  public double decimal(String key, double defaultValue, double min, double max) {
    return parsed(
        key,
        defaultValue,
        text -> {
          double number = Double.parseDouble(text);
          return number >= min && number <= max ? number : null;
        },
        "a number from " + min + " to " + max);
  }

  /** An integer number of {@code unit}s as a duration; the default can be null. */
  public Duration amount(String key, Duration unit, Duration defaultValue, long min) {
    var number = number(key, null, min, Integer.MAX_VALUE);
    return number == null ? defaultValue : unit.multipliedBy(number);
  }

  /**
   * A number of seconds with up to three decimals; the default can be null. The maximum is what
   * Kafka can store in milliseconds.
   */
  public Duration seconds(String key, Duration defaultValue, Duration min) {
    return parsed(
        key,
        defaultValue,
        text -> {
          if (!text.matches("[0-9]{1,10}(\\.[0-9]{1,3})?")) {
            return null;
          }
          long millis = new BigDecimal(text).movePointRight(3).longValueExact();
          return millis >= min.toMillis() && millis <= Integer.MAX_VALUE
              ? Duration.ofMillis(millis)
              : null;
        },
        "seconds from %s to 2147483.647, with at most three decimals"
            .formatted(min.toMillis() / 1000.0));
  }

  public Duration duration(String key, Duration defaultValue) {
    return converted(key, DurationFormat::parse, defaultValue);
  }

  public Duration duration(String key, Duration defaultValue, Duration min, Duration max) {
    var duration = duration(key, defaultValue);
    if (duration.compareTo(min) < 0 || duration.compareTo(max) > 0) {
      problem(
          key, "must be from " + DurationFormat.format(min) + " to " + DurationFormat.format(max));
    }
    return duration;
  }

  /** A size such as {@code 16Mi}, from 1k to 1Gi. */
  public int bytes(String key, int defaultValue) {
    return converted(
        key,
        text -> {
          long size = ByteSizeFormat.parse(text);
          if (size < 1_000 || size > 1 << 30) {
            throw new IllegalArgumentException("must be from 1k to 1Gi, was " + size);
          }
          return (int) size;
        },
        defaultValue);
  }

  public boolean flag(String key, boolean defaultValue) {
    return parsed(
        key,
        defaultValue,
        text -> text.equals("true") || text.equals("false") ? text.equals("true") : null,
        "true or false");
  }

  /** A list of strings; empty if there is none. */
  public List<String> texts(String key) {
    var list = list(key);
    var texts = new ArrayList<String>();
    for (int i = 0; i < list.size(); i++) {
      var element = list.get(i);
      if (element == null || element instanceof Map<?, ?> || element instanceof List<?>) {
        problem(key + "[" + i + "]", "must be a string");
      } else {
        texts.add(element.toString());
      }
    }
    return List.copyOf(texts);
  }

  /** A list of sections; empty if there is none. */
  public List<ConfigSection> sections(String key) {
    var list = list(key);
    var sections = new ArrayList<ConfigSection>();
    for (int i = 0; i < list.size(); i++) {
      var name = key + "[" + i + "]";
      if (list.get(i) instanceof Map<?, ?> map) {
        sections.add(new ConfigSection(pathOf(name), map, problems));
      } else {
        problem(name, "must be a mapping");
      }
    }
    return sections;
  }

  private List<?> list(String key) {
    var value = raw(key);
    if (value != null && !(value instanceof List<?>)) {
      problem(key, "must be a list");
    }
    return value instanceof List<?> list ? list : List.of();
  }

  /** The unconverted value, or null. */
  public Object raw(String key) {
    knownKeys.add(key);
    return values.get(key);
  }

  public Map<String, String> asTexts() {
    var texts = new LinkedHashMap<String, String>();
    keys().forEach(key -> texts.put(key, text(key, "")));
    return texts;
  }

  public Map<String, Object> asMap() {
    var map = new LinkedHashMap<String, Object>();
    keys().stream().filter(this::has).forEach(key -> map.put(key, raw(key)));
    return map;
  }

  /**
   * A value that is converted by {@code conversion}. An IllegalArgumentException becomes a problem.
   */
  public <T> T converted(String key, Function<String, T> conversion, T defaultValue) {
    var text = text(key, null);
    try {
      return text == null ? defaultValue : conversion.apply(text);
    } catch (IllegalArgumentException invalid) {
      problem(key, invalid.getMessage());
      return defaultValue;
    }
  }

  public <T> T choice(String key, List<T> choices, Function<T, String> name, T defaultValue) {
    var text = text(key, null);
    for (var choice : choices) {
      if (name.apply(choice).equals(text)) {
        return choice;
      }
    }
    if (text != null) {
      var names = String.join(", ", choices.stream().map(name).toList());
      problem(key, "must be one of " + names + ", was '" + text + "'");
    }
    return defaultValue;
  }

  /** A constant whose name is written in lower case. */
  public <E extends Enum<E>> E choice(String key, Class<E> type, E defaultValue) {
    return choice(
        key,
        List.of(type.getEnumConstants()),
        constant -> constant.name().toLowerCase(Locale.ROOT),
        defaultValue);
  }

  /** Adds a problem of {@code key}, unless it is already known. */
  public void problem(String key, String what) {
    problems.accept(new SettingProblem(pathOf(key), what));
  }

  /** Adds a problem for each key that was never read, probably because of a typing error. */
  public void rejectUnknownKeys() {
    unknownKeys().forEach(key -> problem(key, unknownKeyProblem()));
  }

  /** The keys that were never read. */
  List<String> unknownKeys() {
    return keys().stream().filter(key -> !knows(key)).toList();
  }

  boolean knows(String key) {
    return knownKeys.contains(key);
  }

  String unknownKeyProblem() {
    return "is unknown; known keys are " + String.join(", ", knownKeys);
  }

  private String pathOf(String key) {
    return path.isEmpty() ? key : path + "." + key;
  }
}
