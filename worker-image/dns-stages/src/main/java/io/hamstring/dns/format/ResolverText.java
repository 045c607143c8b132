package io.hamstring.dns.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the text log of a DNS resolver. The resolver's own text has no timestamp, so the time comes
 * from a prefix such as a syslog header.
 *
 * @param response matches a response, with a named group for each field
 * @param anyResponse loosely matches a response. It is applied to lines that would otherwise be
 *     ignored, to report responses in an unsupported form.
 * @param other matches the resolver's other lines, which are ignored
 */
record ResolverText(String resolver, Pattern response, Pattern anyResponse, Pattern other) {

  /**
   * The maximum length of a line that is parsed, which bounds the cost of the regular expressions.
   * No resolver writes longer lines.
   */
  static final int MAX_LENGTH = 4_096;

  /**
   * The output of CoreDNS's {@code log} plugin. Versions before 1.2 wrote a timestamp before the
   * query ID.
   */
  private static final ResolverText CORE_DNS =
      new ResolverText(
          "CoreDNS",
          Pattern.compile(
              "(?<!\\S)\\[?(?<client>[\\p{XDigit}:.]{2,45}(?:%[\\w.-]{1,20})?)]?:(?<port>\\d{1,5})"
                  + " - (?:\\[[^]]{1,40}] )?\\d{1,5} +\"(?<type>\\w+) \\w+ (?<name>.{1,1020}?)"
                  + " (?:udp|tcp) \\d+ (?:true|false) \\d+\" +(?<code>\\S+)"
                  + "(?: \\S* (?<size>\\d+) )?"),
          Pattern.compile(" (?:udp|tcp) \\d+ (?:true|false) \\d+\""),
          Pattern.compile("\\[(?:INFO|WARNING|ERROR)] plugin/"));

  /** The output of Unbound's {@code log-replies} option. */
  private static final ResolverText UNBOUND =
      new ResolverText(
          "Unbound",
          Pattern.compile(
              "(?:info|reply): (?<client>[\\p{XDigit}:.]{2,45})(?:@(?<port>\\d{1,5}))?"
                  + " (?<name>\\S+) (?<type>\\w+) \\w+ (?<code>\\w+) \\d+\\.\\d+ [01] (?<size>\\d+)"),
          Pattern.compile("] (?:reply: |info: [\\p{XDigit}:.]{2,45}\\S* \\S+ \\w+ IN \\w)"),
          Pattern.compile(
              "\\[\\d+:\\p{XDigit}+] (?:info|query|reply|notice|warning|error|debug): "));

  /** Converts a line; empty if no known resolver wrote it. */
  static Optional<LogLine> readAny(String line, Envelope envelope) {
    if (line.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    // Try dnsmasq first, because it logs the text of answers, which could imitate another
    // resolver's log line.
    return DnsmasqLog.read(line, envelope)
        .or(() -> CORE_DNS.read(line, envelope))
        .or(() -> UNBOUND.read(line, envelope))
        .or(() -> BindLog.read(line, envelope));
  }

  private Optional<LogLine> read(String line, Envelope envelope) {
    var parts = response.matcher(line);
    if (!parts.find()) {
      if (!other.matcher(line).find()) {
        return Optional.empty();
      }
      return Optional.of(
          anyResponse.matcher(line).find()
              ? LogLine.inUnknownForm(resolver)
              : LogLine.ignored("line of " + resolver + " without a response"));
    }
    // Look for a timestamp only before the name, because the client controls the name.
    var beforeName = line.substring(0, parts.start("name"));
    return Optional.of(
        new LineBuilder(envelope.after(beforeName).timeOrReceived())
            .client(group(parts, "client"), group(parts, "port"))
            .question(group(parts, "name"), group(parts, "type"))
            .responseCode(group(parts, "code"))
            .responseSize(group(parts, "size"))
            .build());
  }

  static JsonNode group(Matcher parts, String name) {
    var text = parts.group(name);
    return text == null ? MissingNode.getInstance() : TextNode.valueOf(text);
  }
}
