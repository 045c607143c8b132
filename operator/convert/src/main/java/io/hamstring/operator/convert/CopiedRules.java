package io.hamstring.operator.convert;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The log line rules that a converted stage copied from the configuration of the HAMSTRING project.
 *
 * <p>The standard rules are those in {@link #STANDARD}. They are required as long as HAMSTRING's
 * own stages run. They can be deleted after the migration, because they hide DNS queries from the
 * converted pipeline's detectors. A rule that is neither standard nor in {@link #BASIC} is a custom
 * rule.
 */
record CopiedRules(List<JsonNode> all) {

  static final String KEY = "requiredLogInformation";

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Every rule list must have rules for these fields. */
  private static final List<JsonNode> BASIC =
      List.of(rule("ts", "Timestamp", "%Y-%m-%dT%H:%M:%S"), rule("src_ip", "IpAddress"));

  private static final JsonNode HOST_NAME =
      rule(
          "domain_name",
          "RegEx",
          "^(?=.{1,253}$)((?!-)[A-Za-z0-9-]{1,63}(?<!-)\\.)+[A-Za-z]{2,63}$");

  private static final List<Filter> STANDARD =
      List.of(
          new Filter(
              rule("record_type", "ListItem", List.of("A", "AAAA")),
              "most DNS tunnels (all types but A and AAAA)"),
          new Filter(HOST_NAME, "names with unusual characters"),
          new Filter(
              rule("status_code", "ListItem", List.of("NOERROR", "NXDOMAIN"), List.of("NXDOMAIN")),
              "failed queries"),
          new Filter(rule("size", "RegEx", "^\\d+$"), "lines without size (plain Zeek)"),
          new Filter(rule("dns_server_ip", "IpAddress"), "lines without dns_server_ip"));

  private record Filter(JsonNode rule, String hides) {}

  private static JsonNode rule(Object... parts) {
    return JSON.valueToTree(parts);
  }

  static CopiedRules of(JsonNode stage) {
    return new CopiedRules(stage.path("config").path(KEY).valueStream().toList());
  }

  /**
   * Whether the whole list can be deleted after the migration, so that the stage's default rules
   * apply. The list must contain no custom rule. It must also require a domain name, as the default
   * rules do.
   */
  boolean areAllTemporary() {
    return all.contains(HOST_NAME) && own().findAny().isEmpty();
  }

  /** Whether the rule can be removed once HAMSTRING has been stopped. */
  boolean isTemporary(JsonNode rule) {
    return areAllTemporary() || isStandard(rule);
  }

  private static boolean isStandard(JsonNode rule) {
    return STANDARD.stream().anyMatch(filter -> filter.rule.equals(rule));
  }

  private Stream<JsonNode> own() {
    return all.stream().filter(rule -> !BASIC.contains(rule) && !isStandard(rule));
  }

  /** Describes which log lines the rules of these stages filter out. */
  static List<String> notes(JsonNode stages) {
    var rules =
        new CopiedRules(
            stages.valueStream().flatMap(stage -> of(stage).all.stream()).distinct().toList());
    var notes = new ArrayList<String>();
    var hidden =
        STANDARD.stream()
            .filter(filter -> rules.all.contains(filter.rule))
            .map(Filter::hides)
            .collect(joining(", "));
    if (!hidden.isEmpty()) {
      notes.add(
          ("HAMSTRING's rules in %s filter out %s. After stopping HAMSTRING, delete the lines"
                  + " marked '%s'.")
              .formatted(KEY, hidden, PipelineYaml.DELETE_LATER));
    }
    var own = rules.own().map(CopiedRules::describe).distinct().collect(joining("; "));
    if (!own.isEmpty()) {
      notes.add(
          ("Your custom rules in %s remain after the migration: %s. They filter out all other"
                  + " lines, which can include DNS tunnels. Delete any rules that you do not need,"
                  + " except for ts and src_ip.")
              .formatted(KEY, own));
    }
    return notes;
  }

  /** Whether a prefilter passes only some of the values that the rule allows. */
  static boolean hasRelevantValues(JsonNode rule) {
    return !rule.path(3).isEmpty();
  }

  private static String values(JsonNode list) {
    return list.valueStream().map(JsonNode::asText).collect(joining("/"));
  }

  private static String describe(JsonNode rule) {
    var field = rule.path(0).asText();
    return switch (rule.path(1).asText()) {
      case "ListItem" ->
          field
              + " is "
              + values(rule.path(2))
              + (hasRelevantValues(rule) ? " (relevant: " + values(rule.path(3)) + ")" : "");
      case "IpAddress" -> field + " is an IP address";
      case "RegEx", "Timestamp" -> field + " matches '" + rule.path(2).asText() + "'";
      default -> rule.toString();
    };
  }
}
