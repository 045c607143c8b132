package io.hamstring.operator;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Translates {@code NO_PROXY} for fabric8 7.9.0, which fails on entries that kubectl accepts. */
final class NoProxyList {

  private static final Logger LOG = LoggerFactory.getLogger(NoProxyList.class);

  private static final Pattern SUPPORTED = Pattern.compile("[0-9a-zA-Z./:-]*");

  private NoProxyList() {}

  /**
   * The fabric8 client matches entries as host name suffixes, so an empty entry matches all hosts.
   */
  static String[] forClient(String... entries) {
    return Stream.of(entries)
        .filter(entry -> entry.isEmpty() || !entry.isBlank())
        .flatMap(entry -> translate(entry.strip()).stream())
        .toArray(String[]::new);
  }

  private static Optional<String> translate(String entry) {
    var plain = entry.replaceFirst("^\\*", "").replaceFirst("^\\[(.+)]$", "$1");
    if (SUPPORTED.matcher(plain).matches()) {
      return Optional.of(plain);
    }
    LOG.warn(
        "ignoring the unsupported NO_PROXY entry {} for API server requests; if the entry"
            + " is meant to cover the API server, use a host name, domain, IP address or CIDR"
            + " range",
        entry);
    return Optional.empty();
  }
}
