package io.hamstring.dns.detector;

import com.google.common.base.CharMatcher;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.net.InternetDomainName;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The registered domain of a name: one label below a suffix of the Public Suffix List, or below the
 * domain of a dynamic DNS provider.
 *
 * @param label in lower case, not empty
 * @param suffix the part after the label, without a leading dot
 */
public record RegisteredDomain(String label, String suffix) {

  /** Providers whose customers have a domain each, and which are not on the Public Suffix List. */
  private static final Set<String> PROVIDERS =
      Set.of(
          ("dnsdynamic.org dynserv.com freedns.org livejournal.com mooo.com no-ip.com substack.com"
                  + " tumblr.com weebly.com wordpress.com yi.org")
              .split(" "));

  /** The top-level domains of the alternative name servers that malware uses. */
  private static final Set<String> ALTERNATIVE = Set.of("bazar", "bit", "coin", "emc", "lib");

  /** They are on the list, but nobody can register a domain with name servers there. */
  private static final Set<String> RESERVED = Set.of("arpa", "onion");

  /** Longer suffixes exist only in clouds, whose names the detectors do not judge. */
  private static final int MAX_SUFFIX_LABELS = 4;

  private static final int MAX_SUFFIX_LENGTH = 64;

  /** The suffixes of recent parent names, because Guava needs microseconds to find one. */
  private static final LoadingCache<String, String> SUFFIXES =
      CacheBuilder.newBuilder()
          .maximumSize(10_000)
          .build(CacheLoader.from(RegisteredDomain::findSuffix));

  /**
   * The registered domain of a name; empty for a single label, an IP address or a name in a private
   * network. A suffix alone counts as a domain below the next shorter suffix.
   */
  public static Optional<RegisteredDomain> of(String name) {
    var text = withoutDots(name).toLowerCase(Locale.ROOT);
    var suffix = SUFFIXES.getUnchecked(possibleSuffix(text));
    if (suffix.isEmpty()) {
      return Optional.empty();
    }
    int end = text.length() - suffix.length() - 1;
    var label = text.substring(text.lastIndexOf('.', end - 1) + 1, end);
    if (label.startsWith("_") && suffix.indexOf('.') > 0) {
      // Nobody can register a label such as _dmarc. It belongs to the owner of the suffix.
      return of(suffix);
    }
    return label.isEmpty() ? Optional.empty() : Optional.of(new RegisteredDomain(label, suffix));
  }

  /** The last labels of a name, without its first. */
  private static String possibleSuffix(String name) {
    int start = name.length();
    for (int labels = 0; labels < MAX_SUFFIX_LABELS; labels++) {
      int dot = name.lastIndexOf('.', start - 2);
      if (dot < 0 || name.length() - dot > MAX_SUFFIX_LENGTH) {
        break;
      }
      start = dot + 1;
    }
    return name.substring(start);
  }

  /** The longest suffix that a name ends with; empty if it has none. */
  private static String findSuffix(String name) {
    var topLevel = name.substring(name.lastIndexOf('.') + 1);
    if (RESERVED.contains(topLevel)) {
      return "";
    }
    if (ALTERNATIVE.contains(topLevel)) {
      return topLevel;
    }
    var lastTwo = name.substring(name.lastIndexOf('.', name.length() - topLevel.length() - 2) + 1);
    return PROVIDERS.contains(lastTwo) ? lastTwo : publicSuffix(name);
  }

  /** Guava refuses names with characters that a log can contain, so these labels are left out. */
  private static String publicSuffix(String name) {
    var rest = name;
    while (!rest.isEmpty()) {
      if (CharMatcher.ascii().matchesAllOf(rest) && InternetDomainName.isValid(rest)) {
        var suffix = InternetDomainName.from(rest).publicSuffix();
        return suffix == null ? "" : suffix.toString();
      }
      int dot = rest.indexOf('.');
      rest = dot < 0 ? "" : rest.substring(dot + 1);
    }
    return "";
  }

  /** The part of a name before its registered domain, without the last dot; may be empty. */
  public String prefixOf(String name) {
    var text = withoutDots(name);
    int own = label.length() + 1 + suffix.length();
    return text.length() <= own ? "" : text.substring(0, text.length() - own - 1);
  }

  @Override
  public String toString() {
    return label + '.' + suffix;
  }

  /** A name without its leading and trailing dots. */
  static String withoutDots(String name) {
    int start = 0;
    int end = name.length();
    while (start < end && name.charAt(start) == '.') {
      start++;
    }
    while (end > start && name.charAt(end - 1) == '.') {
      end--;
    }
    return name.substring(start, end);
  }
}
