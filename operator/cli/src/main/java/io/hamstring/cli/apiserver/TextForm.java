package io.hamstring.cli.apiserver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes the CRD's regular expressions in words, and suggests corrections for common mistakes.
 */
enum TextForm {
  GROUP("a b", "a string without leading or trailing spaces", String::strip),
  ADDRESSES(
      "a:1,b:2",
      "a comma-separated list of HOST:PORT, without a protocol, which is derived from"
          + " spec.kafka.tls and authentication",
      TextForm::addresses),
  URL(
      "https://a",
      "a URL that begins with http:// or https://, without credentials or a query string",
      text -> text.contains("://") ? text.strip() : "https://" + text.strip()),
  PATH("/a", "an absolute path without spaces or commas", String::strip),
  LABEL_KEY("a.b/C", "a label key, such as topology.kubernetes.io/zone", String::strip),
  CLASS("a.B$C", "a fully qualified class name", TextForm::className),
  TOPIC(
      "A_b.c-d",
      "letters, digits, '.', '_' and '-'",
      text -> text.strip().replaceAll("[\\s/:]+", "-")),
  IDENTIFIER(
      "A_b",
      "letters, digits and '_', with no leading digit",
      text -> text.strip().replaceAll("[\\s.-]+", "_")),
  OBJECT_NAME(
      "a.b-c",
      "lower-case letters, digits, '.' and '-', with a letter or digit at each end",
      TextForm::name),
  NAME(
      "a-b",
      "lower-case letters, digits and '-', with a letter or digit at each end",
      text -> name(text.replace('.', '-'))),
  SIZE(
      "16Mi",
      "a whole number of bytes, or one with Ki, Mi, Gi, k, M or G",
      text -> text.replaceAll("\\s|B$", ""));

  /**
   * A text that is valid in this format. {@link #of} identifies the format of a regular expression
   * in the CRD by testing the examples against it, in declaration order.
   */
  private final String example;

  private final String description;
  private final UnaryOperator<String> correction;

  TextForm(String example, String description, UnaryOperator<String> correction) {
    this.example = example;
    this.description = description;
    this.correction = correction;
  }

  static Optional<TextForm> of(String pattern) {
    return Stream.of(values()).filter(form -> form.example.matches(pattern)).findFirst();
  }

  /** Why a text does not match the pattern of this form. */
  String explain(JsonNode text, String pattern) {
    return "is " + text + ", but requires " + description + suggestion(text.asText(), pattern);
  }

  /**
   * A message suffix that suggests the corrected text; empty if the correction does not match the
   * pattern either.
   */
  String suggestion(String text, String pattern) {
    var corrected = correction.apply(text);
    return !corrected.isEmpty() && corrected.matches(pattern)
        ? "; write " + TextNode.valueOf(corrected)
        : "";
  }

  private static String addresses(String text) {
    return Stream.of(text.strip().split("[,;\\s]+"))
        .map(address -> address.replaceAll("^\\w+://|/$", ""))
        .map(address -> address.contains(":") ? address : address + ":9092")
        .collect(Collectors.joining(","));
  }

  private static String className(String text) {
    return text.strip().replaceAll("^(.*/)?(java|classes)/|\\.(java|class)$", "").replace('/', '.');
  }

  private static String name(String text) {
    return text.replaceAll("(?<=[a-z])(?=[A-Z])|[\\s_]+", "-")
        .replaceAll("^-|-$", "")
        .toLowerCase(Locale.ROOT);
  }
}
