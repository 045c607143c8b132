package io.hamstring.dns.detector;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The registered domain of a name: one label below a public suffix or below the domain of a dynamic
 * DNS provider.
 *
 * @param label in lower case, not empty
 * @param suffix the part after the label, without a leading dot
 */
public record RegisteredDomain(String label, String suffix) {

  /** Providers whose customers have a domain each. */
  private static final Set<String> PROVIDERS =
      Set.of(
          ("3utilities.com ddns.net ddnss.de dnsalias.com dnsdynamic.org duckdns.org"
                  + " dynalias.com dyndns.info dyndns.org dyndns.tv dynserv.com dynu.net freedns.org"
                  + " hopto.org homeip.net myftp.biz myftp.org mooo.com no-ip.biz no-ip.com no-ip.org"
                  + " servebeer.com serveftp.com sytes.net yi.org zapto.org blogspot.com github.io"
                  + " herokuapp.com livejournal.com netlify.app substack.com tumblr.com weebly.com"
                  + " wixsite.com wordpress.com")
              .split(" "));

  /** Labels that form a suffix together with the two letters of a country, such as co.uk. */
  private static final Set<String> CATEGORIES =
      Set.of("ac co com edu go gob gov ltd me mil ne net nhs or org plc sch".split(" "));

  /**
   * All top-level domains of the Internet, without those that companies and routers use in private,
   * and those of the alternative name servers that malware uses.
   */
  private static final Set<String> TOP_LEVEL = topLevelDomains();

  /**
   * The registered domain of a name; empty for a single label, an IP address or a name in a private
   * network.
   */
  public static Optional<RegisteredDomain> of(String name) {
    var text = withoutDots(name).toLowerCase(Locale.ROOT);
    int last = text.lastIndexOf('.');
    if (last <= 0) {
      return Optional.empty();
    }
    var topLevel = text.substring(last + 1);
    if (!TOP_LEVEL.contains(topLevel)) {
      return Optional.empty();
    }
    int before = text.lastIndexOf('.', last - 1);
    if (before > 0 && isSuffix(text.substring(before + 1, last), topLevel)) {
      last = before;
      before = text.lastIndexOf('.', last - 1);
    }
    var label = text.substring(before + 1, last);
    return label.isEmpty()
        ? Optional.empty()
        : Optional.of(new RegisteredDomain(label, text.substring(last + 1)));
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

  private static boolean isSuffix(String label, String topLevel) {
    return (topLevel.length() == 2 && CATEGORIES.contains(label))
        || PROVIDERS.contains(label + '.' + topLevel);
  }

  private static Set<String> topLevelDomains() {
    var text = ModelResource.read(RegisteredDomain.class, "top-level-domains.txt");
    var domains = new HashSet<>(new String(text, US_ASCII).lines().toList());
    domains.removeAll(Set.of("ad", "arpa", "box"));
    domains.addAll(Set.of("bazar", "bit", "coin", "emc", "lib"));
    return domains;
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
