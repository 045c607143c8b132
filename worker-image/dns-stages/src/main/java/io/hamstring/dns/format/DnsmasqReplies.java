package io.hamstring.dns.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Matcher;

/**
 * Preprocesses a dnsmasq log file. It adds serial numbers and client addresses, as {@code
 * log-queries=extra} would, and fills in the results of duplicate queries. A stage cannot do this,
 * because it does not receive the lines of all clients in order. Not thread-safe.
 */
public final class DnsmasqReplies {

  /**
   * The size limit of each map in this class. A limit is needed because blocked queries never get a
   * reply. It exceeds the number of queries that dnsmasq forwards concurrently.
   */
  private static final int MAX_WAITING = 10_000;

  /** The limit of unanswered queries per name. A client queries a few record types for one name. */
  private static final int MAX_WAITING_PER_NAME = 8;

  /**
   * The prefixes (serial number and client) assigned to unanswered queries, by name, newest first.
   */
  private final SequencedMap<String, Deque<String>> prefixesByName = new LinkedHashMap<>();

  private final SequencedMap<String, String> namesByExchange = new LinkedHashMap<>();
  private final SequencedMap<String, String> resultsByName = new LinkedHashMap<>();
  private long serial;

  /**
   * If the previous reply was an alias (CNAME), its serial number and client; otherwise null. They
   * also apply to the next line, which has the alias's target.
   */
  private String prefixOfAlias;

  private boolean hasGuessed;

  /**
   * Whether the client of any reply had to be guessed. The guess is the client that last queried
   * the reply's name.
   */
  public boolean hasGuessed() {
    return hasGuessed;
  }

  /** Returns the next line, completed with information from earlier lines. */
  public byte[] completed(byte[] bytes) {
    if (bytes[0] == '{' || bytes.length > ResolverText.MAX_LENGTH) {
      return bytes;
    }
    var line = new String(bytes, ISO_8859_1);
    int start = DnsmasqLog.messageStart(line);
    if (start == 0) {
      return bytes;
    }
    return completed(line.substring(start).strip())
        .map(text -> (line.substring(0, start) + text).getBytes(ISO_8859_1))
        .orElse(bytes);
  }

  private Optional<String> completed(String message) {
    var query = DnsmasqLog.QUERY.matcher(message);
    if (query.matches()) {
      prefixOfAlias = null;
      if (query.group("peer") == null) {
        return Optional.of(numbered(query));
      }
      remember(namesByExchange, DnsmasqLog.exchange(query), name(query));
    }
    var reply = DnsmasqLog.REPLY.matcher(message);
    if (!reply.matches()) {
      return Optional.empty();
    }
    return reply.group("peer") == null ? withClient(reply) : withResult(reply);
  }

  private String numbered(Matcher query) {
    serial++;
    var prefix = serial + " " + query.group("client") + "/0 ";
    var waiting = prefixesByName.getOrDefault(name(query), new ArrayDeque<>());
    waiting.addFirst(prefix);
    if (waiting.size() > MAX_WAITING_PER_NAME) {
      waiting.removeLast();
    }
    remember(prefixesByName, name(query), waiting);
    return prefix + query.group();
  }

  private Optional<String> withClient(Matcher reply) {
    var prefix = prefixOfAlias == null ? takePrefix(reply) : prefixOfAlias;
    prefixOfAlias = DnsmasqLog.ALIAS.equals(reply.group("result")) ? prefix : null;
    hasGuessed |= prefix != null;
    return Optional.ofNullable(prefix).map(text -> text + reply.group());
  }

  private String takePrefix(Matcher reply) {
    // dnsmasq logs NXDOMAIN once per query, so further queries for the name keep waiting for their
    // own reply line. Any other reply can have many lines for one query, so forget all queries that
    // wait for the name.
    var waiting =
        DnsmasqLog.isMissing(reply)
            ? prefixesByName.get(name(reply))
            : prefixesByName.remove(name(reply));
    if (waiting == null) {
      return null;
    }
    return waiting.size() > 1 ? waiting.pollFirst() : waiting.peekFirst();
  }

  /**
   * Replaces the result "duplicate" with the result of the original query. dnsmasq logs the
   * original's reply directly before the duplicate's.
   */
  private Optional<String> withResult(Matcher reply) {
    var name = namesByExchange.get(DnsmasqLog.exchange(reply));
    if (name == null) {
      return Optional.empty();
    }
    if (!DnsmasqLog.DUPLICATE.equals(reply.group("result"))) {
      remember(resultsByName, name, reply.group().substring(reply.start("name")));
      return Optional.empty();
    }
    return Optional.ofNullable(resultsByName.get(name))
        .map(result -> reply.group().substring(0, reply.start("name")) + result);
  }

  private static String name(Matcher line) {
    return line.group("name").toLowerCase(Locale.ROOT);
  }

  private static <T> void remember(SequencedMap<String, T> waiting, String key, T value) {
    waiting.putLast(key, value);
    if (waiting.size() > MAX_WAITING) {
      waiting.pollFirstEntry();
    }
  }
}
