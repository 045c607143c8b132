package io.hamstring.dns.format;

import static io.hamstring.dns.format.ResolverText.group;

import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.hamstring.dns.format.DnsmasqExchanges.Part;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the log of dnsmasq, which Pi-hole writes too. Only the line of a query has the record type.
 * The line of a reply has the client only with {@code log-queries=extra}.
 */
final class DnsmasqLog {

  /** The program's name, as dnsmasq itself and both forms of syslog write it. */
  private static final Pattern TAG =
      Pattern.compile(
          "\\b(?:dnsmasq(?:-\\w+)?|pihole-FTL)(?:\\[\\d+])?"
              + "(?::|:? (?:\\d+|-) \\S{1,32} (?:-|(?:\\[[^]]{1,500}]){1,10}))[ \\t][ \\t\\ufeff]*");

  private static final String ADDRESS = "[\\p{XDigit}:.]{2,45}(?:%[\\w.-]{1,20})?";
  private static final String EXTRA =
      "(?:(?:UDP |TCP )?(?<serial>\\d+) (?<peer>" + ADDRESS + ")/(?<port>\\d{1,5}) )?";

  static final Pattern QUERY =
      Pattern.compile(
          EXTRA + "query\\[(?<type>[\\w=-]+)] (?<name>.+) from (?<client>" + ADDRESS + ")");

  /**
   * Matches a forwarded or cached reply. Replies from other sources, such as block lists and hosts
   * files, do not show whether a name exists.
   */
  static final Pattern REPLY =
      Pattern.compile(EXTRA + "(?:reply|cached|cached-stale) (?<name>.+?) is (?<result>.+)");

  /** Loosely matches a query or a reply to a client, to detect lines in an unsupported form. */
  private static final Pattern QUERY_OR_REPLY =
      Pattern.compile(
          "(?<![\\w-])query\\[|/\\d{1,5}\\s+(?:reply|cached\\S*)\\s+\\S+\\s+is\\s"
              + "|\\b(?:reply|cached\\S*)\\s+\\S+\\s+is\\s+NXDOMAIN");

  /** Matches the DNSSEC lookups that dnsmasq makes itself to validate a reply. */
  private static final Pattern DNSSEC =
      Pattern.compile("(?:DS|DNSKEY) .*keytag|no DS|BOGUS|not supported");

  /** The result logged for an alias, whose target follows in the next line. */
  static final String ALIAS = "<CNAME>";

  /** The result logged for a query that was answered with the reply to another client's query. */
  static final String DUPLICATE = "duplicate";

  /**
   * Matches other dnsmasq messages. Without the program tag, as in a field of journald's JSON, only
   * these are recognized as coming from dnsmasq.
   */
  private static final Pattern OTHER =
      Pattern.compile(EXTRA + "(?:forwarded \\S+ to \\S+|(?:config|gravity blocked) \\S+ is \\S+)");

  private static final Pattern BEFORE_NAME =
      Pattern.compile(EXTRA + "(?:query\\[|(?:reply|cached|cached-stale|forwarded) )");

  private static final Set<String> ERRORS = Set.of("NXDOMAIN", "SERVFAIL", "REFUSED");
  private static final LogLine IGNORED = LogLine.ignored("line of dnsmasq without a query");

  /**
   * The result for a reply that has no client address. It is reported as invalid rather than
   * ignored, because generated names cannot be detected without the clients of the replies.
   */
  private static final LogLine WITHOUT_CLIENT =
      LogLine.invalid("value: reply of dnsmasq without its client; set log-queries=extra");

  private DnsmasqLog() {}

  /** Whether a match of {@link #REPLY} says that the name does not exist. */
  static boolean isMissing(Matcher reply) {
    return reply.group("result").startsWith("NXDOMAIN");
  }

  static String responseCode(String result) {
    return ERRORS.stream().filter(result::startsWith).findFirst().orElse("NOERROR");
  }

  /** Whether a result is answer data, rather than an error or a placeholder from dnsmasq. */
  static boolean isData(String result) {
    return "NOERROR".equals(responseCode(result))
        && !result.startsWith("NODATA")
        && !"<TXT>".equals(result);
  }

  /**
   * The ID that a query shares with its reply. It includes the client and port, because serial
   * numbers start over after a restart.
   */
  static String exchange(Matcher line) {
    return line.group("serial") + " " + line.group("peer") + "/" + line.group("port");
  }

  /**
   * The index at which dnsmasq's message begins, after the program name ({@link #TAG}); 0 if the
   * line has no such name.
   */
  static int messageStart(String line) {
    var tag = TAG.matcher(line);
    return (line.contains("dnsmasq") || line.contains("pihole-FTL")) && tag.find() ? tag.end() : 0;
  }

  /**
   * Whether {@code prefix} is the start of a dnsmasq query or reply line. If so, any JSON that
   * follows is not a log record. It is part of a queried name or an answer, which dnsmasq does not
   * escape.
   */
  static boolean beginsQueryOrReply(String prefix) {
    return BEFORE_NAME.matcher(prefix.substring(messageStart(prefix))).lookingAt();
  }

  /** Converts a line; empty if dnsmasq did not write it. */
  static Optional<LogLine> read(String line, Envelope envelope) {
    int start = messageStart(line);
    var message = line.substring(start);
    var query = QUERY.matcher(message);
    var reply = REPLY.matcher(message);
    if (!query.matches() && !reply.matches()) {
      if (start > 0 && QUERY_OR_REPLY.matcher(message).find()) {
        return Optional.of(LogLine.inUnknownForm("dnsmasq"));
      }
      return start > 0 || OTHER.matcher(message).matches()
          ? Optional.of(IGNORED)
          : Optional.empty();
    }
    var fields = new LineBuilder(envelope.after(line.substring(0, start)).timeOrReceived());
    return Optional.of(query.matches() ? ofQuery(query, fields) : ofReply(reply, fields));
  }

  private static LogLine ofQuery(Matcher query, LineBuilder fields) {
    var line =
        fields
            .client(group(query, "client"), group(query, "port"))
            .question(group(query, "name"), group(query, "type"))
            .withoutResponse()
            .build();
    return query.group("peer") == null ? line : line.as(new Part(exchange(query), null));
  }

  private static LogLine ofReply(Matcher reply, LineBuilder fields) {
    if (reply.group("peer") == null) {
      return isMissing(reply) ? WITHOUT_CLIENT : IGNORED;
    }
    var result = reply.group("result");
    // dnsmasq logs failures as "reply error is SERVFAIL". Ignore such a line if its code is not in
    // ERRORS, because the code would be mistaken for answer data.
    boolean isRareError = "error".equals(reply.group("name")) && isData(result);
    if (isRareError || DNSSEC.matcher(result).lookingAt()) {
      return IGNORED;
    }
    return fields
        .client(group(reply, "peer"), group(reply, "port"))
        .question(group(reply, "name"), MissingNode.getInstance())
        .responseCode(TextNode.valueOf(responseCode(result)))
        .build()
        .as(new Part(exchange(reply), result));
  }
}
