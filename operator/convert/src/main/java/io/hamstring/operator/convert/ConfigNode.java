package io.hamstring.operator.convert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.contract.DurationFormat;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A part of HAMSTRING's configuration file. It records which parts were read, so that the converter
 * can list the others.
 */
record ConfigNode(String path, JsonNode node, Set<String> read) {

  static ConfigNode of(JsonNode document) {
    return new ConfigNode("", document, new TreeSet<>());
  }

  /** The node under these keys; an empty node if there is none. */
  ConfigNode at(String... keys) {
    var configNode = this;
    for (var key : keys) {
      var child = configNode.node.get(key);
      configNode =
          new ConfigNode(
              configNode.path.isEmpty() ? key : configNode.path + "." + key,
              child == null ? MissingNode.getInstance() : child,
              read);
    }
    return configNode;
  }

  List<ConfigNode> items() {
    var items = new ArrayList<ConfigNode>();
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      items.add(new ConfigNode(path + "[" + i + "]", node.get(i), read));
    }
    return items;
  }

  List<Map.Entry<String, ConfigNode>> members() {
    var members = new ArrayList<Map.Entry<String, ConfigNode>>();
    node.fieldNames().forEachRemaining(name -> members.add(Map.entry(name, at(name))));
    return members;
  }

  /** The JSON value of this node; marks it as read. */
  Optional<JsonNode> raw() {
    read.add(path);
    return node.isMissingNode() || node.isNull() ? Optional.empty() : Optional.of(node);
  }

  /** A scalar as text; empty if it is missing or blank. */
  Optional<String> text() {
    return raw().filter(JsonNode::isValueNode).map(JsonNode::asText).filter(t -> !t.isBlank());
  }

  Optional<Integer> number() {
    return numeric().filter(JsonNode::canConvertToInt).map(JsonNode::asInt);
  }

  /**
   * A number, which may be in quotes.
   *
   * @throws IllegalArgumentException if the value is not a number
   */
  private Optional<JsonNode> numeric() {
    return text()
        .map(
            text -> {
              if (node.isNumber() && Double.isFinite(node.doubleValue())) {
                return node;
              }
              if (!text.strip().matches("[+-]?\\d{1,18}(\\.\\d{0,18})?")) {
                throw new IllegalArgumentException(
                    "%s must be a number such as 2000 or 0.5, was '%s'".formatted(path, text));
              }
              var number = new BigDecimal(text.strip());
              return number.stripTrailingZeros().scale() <= 0
                  ? LongNode.valueOf(number.longValue())
                  : DoubleNode.valueOf(number.doubleValue());
            });
  }

  void copy(String key, ObjectNode target, String name) {
    at(key).raw().ifPresent(value -> target.set(name, value));
  }

  void copyNumber(String key, ObjectNode target, String name) {
    at(key).numeric().ifPresent(value -> target.set(name, value));
  }

  void copyMillis(String key, ObjectNode target, String name) {
    at(key).number().ifPresent(ms -> target.put(name, duration(BigDecimal.valueOf(ms, 3))));
  }

  void copySeconds(String key, ObjectNode target, String name) {
    at(key).numeric().ifPresent(seconds -> target.put(name, duration(seconds.decimalValue())));
  }

  static String duration(BigDecimal seconds) {
    return DurationFormat.format(Duration.ofMillis(seconds.movePointRight(3).longValue()));
  }

  /**
   * A switch. As in HAMSTRING, 1 and 0 mean true and false.
   *
   * @throws IllegalArgumentException for any other value, whose meaning would be a guess
   */
  boolean flag(boolean otherwise) {
    var text = text().orElse(String.valueOf(otherwise));
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "true", "1" -> true;
      case "false", "0" -> false;
      default ->
          throw new IllegalArgumentException(
              "%s must be true or false, was '%s'".formatted(path, text));
    };
  }

  /** The strings of a list or of a comma-separated text, without duplicates. */
  List<String> names() {
    return raw().stream()
        .flatMap(
            value ->
                value.isArray()
                    ? value.valueStream().map(JsonNode::asText)
                    : Stream.of(value.asText().split(",")))
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .distinct()
        .collect(Collectors.toList());
  }

  /** The paths of all parts that were not read; the path of an object includes its fields. */
  List<String> unreadPaths() {
    if (read.contains(path) || isBlank(node)) {
      return List.of();
    }
    var children = new ArrayList<ConfigNode>(items());
    members().forEach(member -> children.add(member.getValue()));
    children.removeIf(child -> isBlank(child.node));
    var unread = children.stream().flatMap(child -> child.unreadPaths().stream()).toList();
    var whole = unread.equals(children.stream().map(ConfigNode::path).toList());
    return whole && !path.isEmpty() ? List.of(path) : unread;
  }

  /** The key that was read beside an unread one, if the two differ only by a typo. */
  Optional<String> keyMeantBy(String unreadPath) {
    var parent = unreadPath.substring(0, unreadPath.lastIndexOf('.') + 1);
    var keys =
        read.stream()
            .filter(other -> other.startsWith(parent) && !other.endsWith("]"))
            .map(other -> other.substring(parent.length()))
            .toList();
    return Typos.meant(unreadPath.substring(parent.length()), keys);
  }

  private static boolean isBlank(JsonNode node) {
    return node.isNull()
        || node.isMissingNode()
        || (node.isContainerNode() && node.isEmpty())
        || (node.isTextual() && node.asText().isBlank());
  }
}
