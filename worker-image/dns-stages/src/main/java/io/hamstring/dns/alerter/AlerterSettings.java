package io.hamstring.dns.alerter;

import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.dns.detector.Finding;
import io.hamstring.dns.detector.RegisteredDomain;
import io.hamstring.dns.format.IpAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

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
   */
  record Webhook(
      URI url, String urlFile, String authorizationFile, Duration timeout, AlertFormat format) {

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
              section.duration(
                  "timeout", Duration.ofSeconds(5), Duration.ofMillis(1), Duration.ofMinutes(1)),
              section.choice("format", AlertFormat.class, format));
      section.rejectUnknownKeys();
      return Optional.of(webhook);
    }

    static URI url(String text) {
      var url = URI.create(text);
      var scheme = String.valueOf(url.getScheme());
      if (url.getHost() == null || !(scheme.equals("http") || scheme.equals("https"))) {
        throw new IllegalArgumentException("must be a URL that begins with http:// or https://");
      }
      return url;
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

  /**
   * Clients and domains that never cause an alert.
   *
   * @param domains registered domains or names below them, in lower case
   */
  record AllowList(List<Subnet> clients, Set<String> domains) {

    static AllowList of(ConfigSection config) {
      var subnets = new HashSet<Subnet>();
      var texts = config.texts("allowedClients");
      for (int i = 0; i < texts.size(); i++) {
        var subnet = Subnet.parse(texts.get(i));
        if (subnet.isEmpty()) {
          config.problem(
              "allowedClients[" + i + "]",
              "must be an address or a subnet such as 10.0.0.0/8, was '" + texts.get(i) + "'");
        }
        subnet.ifPresent(subnets::add);
      }
      return new AllowList(
          List.copyOf(subnets),
          config.texts("allowedDomains").stream()
              .map(domain -> domain.toLowerCase(Locale.ROOT))
              .collect(Collectors.toSet()));
    }

    /** An address, or all addresses that begin with the same bits. */
    record Subnet(String network, int prefix) {

      static Optional<Subnet> parse(String text) {
        int slash = text.indexOf('/');
        var address = IpAddress.parse(slash < 0 ? text : text.substring(0, slash));
        try {
          return address.flatMap(
              ip -> {
                int bits = 8 * ip.octets().length;
                int prefix = slash < 0 ? bits : Integer.parseInt(text.substring(slash + 1));
                return prefix < 0 || prefix > bits
                    ? Optional.empty()
                    : Optional.of(new Subnet(ip.subnet(prefix, prefix), prefix));
              });
        } catch (NumberFormatException noPrefix) {
          return Optional.empty();
        }
      }

      boolean contains(IpAddress address) {
        return address.subnet(prefix, prefix).equals(network);
      }
    }

    /**
     * The finding without the allowed domains; empty if most of its names are allowed, because the
     * others alone are not suspicious.
     */
    Optional<Finding> withoutAllowed(Finding finding) {
      if (clients.isEmpty() && domains.isEmpty()) {
        return Optional.of(finding);
      }
      var client = IpAddress.parse(finding.client());
      if (client.isPresent()
          && clients.stream().anyMatch(subnet -> subnet.contains(client.get()))) {
        return Optional.empty();
      }
      var kept = finding.names().stream().filter(name -> !isAllowed(name)).toList();
      if (kept.size() == finding.names().size()) {
        return Optional.of(finding);
      }
      var keptDomains =
          kept.stream()
              .flatMap(name -> RegisteredDomain.of(name).stream())
              .map(RegisteredDomain::toString)
              .collect(Collectors.toSet());
      var remaining = finding.domains().stream().filter(keptDomains::contains).toList();
      return 2 * kept.size() < finding.names().size() || kept.isEmpty()
          ? Optional.empty()
          : Optional.of(finding.with(remaining, kept));
    }

    private boolean isAllowed(String name) {
      var rest = name.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
      while (!rest.isEmpty()) {
        if (domains.contains(rest)) {
          return true;
        }
        int dot = rest.indexOf('.');
        rest = dot < 0 ? "" : rest.substring(dot + 1);
      }
      return false;
    }
  }
}
