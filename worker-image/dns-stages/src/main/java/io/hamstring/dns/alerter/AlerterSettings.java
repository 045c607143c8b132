package io.hamstring.dns.alerter;

import io.hamstring.contract.settings.ConfigSection;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The settings of an alerter. Those of the file have HAMSTRING's names.
 *
 * @param updateInterval how often an ongoing alert is written again
 * @param quietPeriod after this time without findings, the next finding is a new alert
 */
public record AlerterSettings(
    AlertFormat format,
    Duration updateInterval,
    Duration quietPeriod,
    int maxOngoingAlerts,
    AllowList allowList,
    boolean logToFile,
    Path logFilePath,
    boolean rotate,
    int retentionDays,
    Optional<Webhook> webhook) {

  /**
   * @param url the URL, or null if it is in a file
   * @param urlFile a secret file with the URL, or null
   * @param authorizationFile a secret file with the value of the header Authorization, or null
   * @param certificateFiles the authorities to trust; if it is empty, those of Java
   * @param proxy an HTTP proxy, or null
   * @param giveUpOnBadRequest whether a status 400 without a known cause is the alert's fault
   */
  record Webhook(
      URI url,
      String urlFile,
      String authorizationFile,
      List<String> certificateFiles,
      URI proxy,
      Duration timeout,
      AlertFormat format,
      boolean giveUpOnBadRequest) {

    static final String URL_RULE =
        "that begins with http:// or https://; percent-encode any spaces, quotes and line breaks";

    private static final Pattern PROXY = Pattern.compile("http://[\\w.:\\[\\]-]+:\\d{1,5}/?");
    private static final int MAX_PORT = 65_535;

    private static Optional<Webhook> of(ConfigSection alerter, AlertFormat format) {
      if (!alerter.has("webhook")) {
        return Optional.empty();
      }
      var section = alerter.section("webhook");
      if (!section.has("url") && !section.has("urlFile")) {
        section.problem("url", "is required");
      }
      var webhook =
          new Webhook(
              section.converted("url", Webhook::url, null),
              section.text("urlFile", null),
              section.text("authorizationFile", null),
              section.texts("certificateFiles"),
              section.converted("proxy", Webhook::proxy, null),
              section.duration(
                  "timeout", Duration.ofSeconds(5), Duration.ofMillis(1), Duration.ofMinutes(1)),
              section.choice("format", AlertFormat.class, format),
              section.flag("giveUpOnBadRequest", false));
      section.rejectUnknownKeys();
      return Optional.of(webhook);
    }

    private static URI proxy(String text) {
      // The message of URI.create would repeat a password.
      var url = PROXY.matcher(text).matches() ? URI.create(text) : null;
      if (url == null || url.getHost() == null || url.getPort() > MAX_PORT) {
        throw new IllegalArgumentException(
            "must have the form http://proxy.example:3128, without user and password");
      }
      return url;
    }

    static URI url(String text) {
      try {
        var url = new URI(text);
        var scheme = String.valueOf(url.getScheme());
        if (url.getHost() != null && (scheme.equals("http") || scheme.equals("https"))) {
          return url;
        }
      } catch (URISyntaxException malformed) {
        // Its message quotes the URL, which often contains a token.
      }
      throw new IllegalArgumentException("must be a URL " + URL_RULE);
    }
  }

  public static AlerterSettings of(ConfigSection config) {
    var rotation = config.section("logRotation");
    var format = config.choice("format", AlertFormat.class, AlertFormat.SIMPLE);
    var settings =
        new AlerterSettings(
            format,
            config.duration("updateInterval", Duration.ofMinutes(5)),
            config.duration("quietPeriod", Duration.ofHours(1)),
            config.integer("maxOngoingAlerts", 10_000, 1, 1_000_000),
            AllowList.of(config),
            config.flag("logToFile", false),
            config.converted("logFilePath", Path::of, Path.of("/opt/logs/alerts.txt")),
            rotation.flag("enabled", true),
            rotation.integer("retentionDays", 7, 1, 36_500),
            Webhook.of(config, format));
    rotation.rejectUnknownKeys();
    return settings;
  }

  public boolean deliversOutsideKafka() {
    return logToFile || webhook.isPresent();
  }
}
