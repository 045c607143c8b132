package io.hamstring.dns.format;

import static io.hamstring.dns.format.ResolverText.group;

import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the categories {@code queries} and {@code responses} of BIND's log. */
final class BindLog {

  /**
   * Matches a query or response line. Old BIND versions log neither the client's object address nor
   * the name in parentheses.
   */
  private static final Pattern ENTRY =
      Pattern.compile(
          "client (?:@\\w+ )?(?<client>[\\p{XDigit}:.]{2,45}(?:%[\\w.-]{1,20})?)#(?<port>\\d{1,5})"
              + "(?:/key \\S+)?(?: \\(\\S*\\))?: (?:view [^:]{1,100}: )?"
              + "(?<kind>query|response): (?<name>\\S+) \\w+ (?<type>[\\w-]+)(?: (?<code>\\w+))?");

  private static final Pattern OTHER =
      Pattern.compile(
          "\\bnamed(?:\\[\\d+])?: |\\bclient (?:@\\w+ )?[\\p{XDigit}:.]{2,45}#\\d"
              + "|^\\d\\d-[A-Z][a-z]{2}-\\d{4} \\d\\d:\\d\\d:\\d\\d\\.\\d{3} ");

  private static final Pattern QUERY_OR_RESPONSE =
      Pattern.compile(":\\s+(?:query|response|answer):\\s");

  private BindLog() {}

  /** Converts a line; empty if BIND did not write it. */
  static Optional<LogLine> read(String line, Envelope envelope) {
    var parts = ENTRY.matcher(line);
    if (!parts.find()) {
      if (!OTHER.matcher(line).find()) {
        return Optional.empty();
      }
      return Optional.of(
          QUERY_OR_RESPONSE.matcher(line).find()
              ? LogLine.inUnknownForm("BIND")
              : LogLine.ignored("line of BIND without a query"));
    }
    var query =
        new LineBuilder(envelope.after(line.substring(0, parts.start())).timeOrReceived())
            .client(group(parts, "client"), group(parts, "port"))
            .question(group(parts, "name"), group(parts, "type"));
    boolean isResponse = "response".equals(parts.group("kind"));
    return Optional.of(
        (isResponse ? query.responseCode(group(parts, "code")) : query.withoutResponse()).build());
  }
}
