package io.hamstring.dns.alerter;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Comparators;
import io.hamstring.contract.PrintableText;
import io.hamstring.dns.alerter.AlerterSettings.Webhook;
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

/**
 * The response of a webhook, and what it means.
 *
 * @param body truncated to {@link #MAX_BODY_BYTES}
 */
record WebhookResponse(int status, HttpHeaders headers, String body) {

  private static final int MAX_BODY_BYTES = 4_096;
  private static final int EXCERPT_LENGTH = 200;

  /** Caps {@code Retry-After}, so that a wrong header cannot hold back alerts for days. */
  private static final Duration MAX_DELAY = Duration.ofHours(1);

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
        _ -> new WebhookResponse(info.statusCode(), info.headers(), start.toString(UTF_8)));
  }

  boolean isSuccess() {
    return status / 100 == 2;
  }

  /** Whether the response shows that this alert is at fault, and not the receiver or the set-up. */
  boolean rejectsAlert(Webhook webhook) {
    return switch (status) {
      case 400 ->
          switch (BadRequest.of(body, webhook.format()).fault()) {
            case ALERT -> true;
            case RECEIVER -> false;
            case UNKNOWN -> webhook.giveUpOnBadRequest();
          };
      case 413, 422 -> true;
      default -> false;
    };
  }

  /**
   * What the user should correct, if the response points to a problem of the receiver or the
   * webhook settings rather than of the alert.
   */
  Optional<String> remedy(AlertFormat format) {
    return switch (status) {
      case 400 -> Optional.of(BadRequest.of(body, format).remedy());
      case 401, 403 -> Optional.of("correct the Secret of config.webhook.authorization");
      case 407 -> Optional.of("let the proxy accept the worker without a password");
      default -> Optional.empty();
    };
  }

  /**
   * The delay requested by the {@code Retry-After} header; zero if it is absent.
   *
   * @param now used if the response has no {@code Date} header
   */
  Duration retryAfter(Instant now) {
    var value = headers.firstValue("Retry-After").orElse("").strip();
    var sent = headers.firstValue("Date").flatMap(WebhookResponse::date).orElse(now);
    var delay =
        value.matches("\\d{1,15}(\\.\\d+)?")
            ? Duration.ofMillis((long) (1_000 * Double.parseDouble(value)))
            : Duration.between(sent, date(value).orElse(sent));
    return delay.isNegative() ? Duration.ZERO : Comparators.min(delay, MAX_DELAY);
  }

  private static Optional<Instant> date(String text) {
    try {
      return Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
    } catch (DateTimeParseException notOne) {
      return Optional.empty();
    }
  }

  /**
   * A message suffix that quotes the start of the body; empty if there is no body.
   *
   * @param secrets values to mask, because error pages often echo the request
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
