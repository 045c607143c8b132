package io.hamstring.dns.alerter;

import io.hamstring.support.Json;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The cause of a webhook's HTTP 400 response, derived from the response body. Receivers use this
 * status both for an invalid alert and for their own problems.
 *
 * @param remedy what the user should correct; empty if the alert is at fault
 */
record BadRequest(Fault fault, String remedy) {

  private static final BadRequest OF_ALERT = new BadRequest(Fault.ALERT, "");
  private static final BadRequest UNEXPLAINED =
      new BadRequest(
          Fault.UNKNOWN,
          "correct the receiver; if it refuses only this alert, set"
              + " config.webhook.giveUpOnBadRequest: true");

  private static final Set<String> SLACK_PAYLOAD_ERRORS = Set.of("no_text", "invalid_payload");

  /** Splunk's codes for a malformed event. Its other codes concern token, index or channel. */
  private static final Set<Integer> SPLUNK_EVENT_ERRORS = Set.of(5, 6, 12, 13, 15);

  /**
   * Matches the type of Elasticsearch's first root cause. Unlike a JSON parser, a pattern also
   * works on a truncated body.
   */
  private static final Pattern ELASTIC_TYPE =
      Pattern.compile("\"root_cause\"\\s*:\\s*\\[\\s*\\{\\s*\"type\"\\s*:\\s*\"(\\w+)\"");

  private static final Set<String> ELASTIC_PARSE_ERRORS =
      Set.of("document_parsing_exception", "mapper_parsing_exception");

  /**
   * The text in an Elasticsearch parse error that shows that a value in the alert is at fault.
   * Other parse errors concern the index, such as its field limit or a missing timestamp.
   */
  private static final String ELASTIC_BAD_VALUE = "failed to parse field [";

  /** Which side must change for the request to succeed. */
  enum Fault {
    ALERT,
    RECEIVER,
    UNKNOWN
  }

  static BadRequest of(String body, AlertFormat format) {
    return ofSlack(body, format)
        .or(() -> ofSplunk(body, format))
        .or(() -> ofElasticsearch(body))
        .orElse(UNEXPLAINED);
  }

  private static Optional<BadRequest> ofSlack(String body, AlertFormat format) {
    if (!SLACK_PAYLOAD_ERRORS.contains(body.strip())) {
      return Optional.empty();
    }
    return Optional.of(
        format == AlertFormat.SLACK ? OF_ALERT : ofReceiver("set config.webhook.format: slack"));
  }

  private static Optional<BadRequest> ofSplunk(String body, AlertFormat format) {
    return Json.line(body)
        .filter(json -> json.path("text").isTextual() && json.path("code").isInt())
        .map(json -> json.get("code").intValue())
        .filter(code -> code < 100)
        .map(code -> ofSplunkCode(code, format));
  }

  private static BadRequest ofSplunkCode(int code, AlertFormat format) {
    if (!SPLUNK_EVENT_ERRORS.contains(code)) {
      return ofReceiver("correct the token's settings in Splunk, or config.webhook.url");
    }
    return format == AlertFormat.SPLUNK
        ? OF_ALERT
        : ofReceiver("set config.webhook.format: splunk");
  }

  private static Optional<BadRequest> ofElasticsearch(String body) {
    var type = ELASTIC_TYPE.matcher(body);
    if (!type.find()) {
      return Optional.empty();
    }
    if (ELASTIC_PARSE_ERRORS.contains(type.group(1)) && body.contains(ELASTIC_BAD_VALUE)) {
      return Optional.of(OF_ALERT);
    }
    return Optional.of(ofReceiver("free shards in Elasticsearch, or raise its limit"))
        .filter(_ -> body.contains("shards open"));
  }

  private static BadRequest ofReceiver(String remedy) {
    return new BadRequest(Fault.RECEIVER, remedy);
  }
}
