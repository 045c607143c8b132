package io.hamstring.dns.alerter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.contract.PrintableText;
import io.hamstring.support.Json;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpResponse.ResponseInfo;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The response of a webhook, and what it means.
 *
 * @param body only its start
 */
record WebhookResponse(int status, HttpHeaders headers, String body) {

  private static final int MAX_BODY_BYTES = 4_096;
  private static final int EXCERPT_LENGTH = 200;

  /** A wrong header must not hold back alerts for days. */
  private static final Duration MAX_DELAY = Duration.ofHours(1);

  private static final Set<Integer> REJECTIONS = Set.of(400, 413, 422);

  /** Splunk's codes for a malformed event. Its other codes concern token, index or channel. */
  private static final Set<Integer> SPLUNK_EVENT_ERRORS = Set.of(5, 6, 12, 13, 15);

  /** Keeps the start of the body, and discards the rest. */
  static BodySubscriber<WebhookResponse> read(ResponseInfo info) {
    var start = new ByteArrayOutputStream();
    return BodySubscribers.mapping(
        BodySubscribers.ofByteArrayConsumer(
            part ->
                part.ifPresent(
                    bytes ->
                        start.write(
                            bytes, 0, Math.min(bytes.length, MAX_BODY_BYTES - start.size())))),
        end -> new WebhookResponse(info.statusCode(), info.headers(), start.toString(UTF_8)));
  }

  boolean isSuccess() {
    return status / 100 == 2;
  }

  /** Whether the receiver refuses only this alert. */
  boolean rejectsAlert(AlertFormat format) {
    return REJECTIONS.contains(status) && remedy(format).isEmpty();
  }

  /** What to correct if the response shows that no alert can be delivered. */
  Optional<String> remedy(AlertFormat format) {
    return switch (status) {
      case 400 -> remedyForBadRequest(format);
      case 401, 403 -> Optional.of("correct the Secret of config.webhook.authorization");
      case 407 -> Optional.of("let the proxy accept the worker without a password");
      default -> Optional.empty();
    };
  }

  private Optional<String> remedyForBadRequest(AlertFormat format) {
    if (format != AlertFormat.SLACK
        && Set.of("no_text", "invalid_payload").contains(body.strip())) {
      return Optional.of("set config.webhook.format: slack");
    }
    var splunkCode =
        Json.line(body)
            .filter(json -> json.path("text").isTextual() && json.path("code").isInt())
            .map(json -> json.get("code").intValue())
            .filter(code -> code < 100);
    if (splunkCode.isEmpty()) {
      return Optional.empty();
    }
    if (!SPLUNK_EVENT_ERRORS.contains(splunkCode.get())) {
      return Optional.of("correct the token's settings in Splunk, or config.webhook.url");
    }
    return Optional.of("set config.webhook.format: splunk")
        .filter(remedy -> format != AlertFormat.SPLUNK);
  }

  /**
   * How long the header {@code Retry-After} asks to wait; zero without it.
   *
   * @param now counts if the response has no date
   */
  Duration retryAfter(Instant now) {
    var value = headers.firstValue("Retry-After").orElse("").strip();
    var sent = headers.firstValue("Date").flatMap(WebhookResponse::date).orElse(now);
    var delay =
        value.matches("\\d{1,15}(\\.\\d+)?")
            ? Duration.ofMillis((long) (1_000 * Double.parseDouble(value)))
            : Duration.between(sent, date(value).orElse(sent));
    if (delay.isNegative()) {
      return Duration.ZERO;
    }
    return delay.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : delay;
  }

  private static Optional<Instant> date(String text) {
    try {
      return Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
    } catch (DateTimeParseException notOne) {
      return Optional.empty();
    }
  }

  /**
   * The start of the body as the end of a message; empty if there is no body.
   *
   * @param secrets are hidden, because error pages often repeat the request
   */
  String excerpt(List<String> secrets) {
    var text = body;
    for (var secret : secrets) {
      text = text.replace(secret, "***");
    }
    text = text.strip().replaceAll("\\s+", " ");
    if (text.length() > EXCERPT_LENGTH) {
      text = text.substring(0, EXCERPT_LENGTH) + "...";
    }
    return text.isEmpty() ? "" : " (response: " + PrintableText.of(text) + ")";
  }
}
