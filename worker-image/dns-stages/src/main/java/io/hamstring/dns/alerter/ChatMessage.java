package io.hamstring.dns.alerter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.contract.PrintableText;
import io.hamstring.dns.format.IpAddress;
import io.hamstring.support.Json;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An alert as a message for Slack, Mattermost or Rocket.Chat. An attacker chooses the queried
 * names, so nothing in an alert may become a link, a mention or a second line.
 */
final class ChatMessage {

  private static final int MAX_NAMES = 3;

  /** The length at which a message is truncated. Slack advises against longer messages. */
  private static final int MAX_LENGTH = 4_000;

  /**
   * Matches a dot that could turn a name into a link, including the East Asian dots that browsers
   * accept. A dot between digits is excluded.
   */
  private static final Pattern DOT_IN_NAME =
      Pattern.compile("(?!(?<=\\d)\\.\\d)[.\u3002\uff0e\uff61](?=\\S)");

  private ChatMessage() {}

  static ObjectNode of(JsonNode alert) {
    var text = alert.has("reason") ? summary(alert) : defanged(alert.toString());
    return Json.object()
        .put("text", escaped(shortened(text)))
        .put("mrkdwn", false)
        .put("unfurl_links", false)
        .put("unfurl_media", false);
  }

  private static String summary(JsonNode alert) {
    var client = alert.path("client").asText();
    var names =
        alert
            .path("names")
            .valueStream()
            .limit(MAX_NAMES)
            .map(JsonNode::asText)
            .collect(Collectors.joining(", "));
    var details =
        "%s: %s (severity: %s)"
            .formatted(alert.path("reason").asText(), names, alert.path("severity").asText());
    return IpAddress.parse(client).map(IpAddress::toString).orElseGet(() -> defanged(client))
        + " "
        + defanged(details);
  }

  /**
   * Neutralizes URLs, mentions and Markdown links, as in {@code evil[.]com} and {@code [@]channel}.
   */
  private static String defanged(String text) {
    return DOT_IN_NAME
        .matcher(PrintableText.of(text))
        .replaceAll("[.]")
        .replace("://", "[:]//")
        .replace("@", "[@]")
        .replace("](", "] (");
  }

  private static String shortened(String text) {
    return text.codePointCount(0, text.length()) <= MAX_LENGTH
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MAX_LENGTH)) + "…";
  }

  /**
   * Escapes Slack's control characters, because Slack interprets {@code <!channel>} and {@code
   * <url|text>} even if formatting is off.
   */
  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
