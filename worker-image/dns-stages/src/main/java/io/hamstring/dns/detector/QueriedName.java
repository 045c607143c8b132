package io.hamstring.dns.detector;

import com.google.common.base.CharMatcher;
import java.util.Locale;
import java.util.Optional;

/**
 * A queried DNS name in lower case, split into the part that can carry data and the part that all
 * names of a tunnel share.
 *
 * @param text the whole name
 * @param data the part that can carry data; not empty
 * @param domain the shared part: the registered domain, the last two labels of a private name, or
 *     the tag of a {@link Scope#TAGGED} name
 */
record QueriedName(String text, String data, String domain, Scope scope) {

  /** The domain of names that consist only of data. */
  static final String NO_DOMAIN = "(no domain)";

  private static final int MIN_TAGGED_DATA = 16;
  private static final CharMatcher HEX = CharMatcher.anyOf("0123456789abcdef");
  private static final CharMatcher DIGIT = CharMatcher.inRange('0', '9');

  /** The kind of domain that a name belongs to. */
  enum Scope {
    /** The name is below a registered domain. */
    PUBLIC,
    /** The name's top-level domain exists only in a private network. */
    PRIVATE,
    /**
     * The name has no domain, because the client queries the tunnel's server directly. Instead, a
     * fixed first label (the tag) can precede the data.
     */
    TAGGED
  }

  /** Splits a name. Empty if the name has no room for data, or is a reverse lookup. */
  static Optional<QueriedName> of(String name) {
    var text = RegisteredDomain.withoutDots(name).toLowerCase(Locale.ROOT);
    int firstDot = text.indexOf('.');
    if (firstDot < 0 || text.endsWith(".arpa")) {
      return Optional.empty();
    }
    var registered = RegisteredDomain.of(text);
    var split =
        registered.isPresent()
            ? new QueriedName(
                text, registered.get().prefixOf(text), registered.get().toString(), Scope.PUBLIC)
            : withoutRegisteredDomain(text, firstDot);
    return split.data.isEmpty() ? Optional.empty() : Optional.of(split);
  }

  private static QueriedName withoutRegisteredDomain(String text, int firstDot) {
    int lastDot = text.lastIndexOf('.');
    var last = text.substring(lastDot + 1);
    boolean endsWithData =
        last.length() >= MIN_TAGGED_DATA || DIGIT.matchesAnyOf(last) || HEX.matchesAllOf(last);
    if (endsWithData && text.length() - firstDot > MIN_TAGGED_DATA) {
      return firstDot < MIN_TAGGED_DATA
          ? new QueriedName(
              text, text.substring(firstDot + 1), text.substring(0, firstDot), Scope.TAGGED)
          : new QueriedName(text, text, NO_DOMAIN, Scope.TAGGED);
    }
    int dot = text.lastIndexOf('.', lastDot - 1);
    return new QueriedName(
        text, text.substring(0, Math.max(0, dot)), text.substring(dot + 1), Scope.PRIVATE);
  }
}
