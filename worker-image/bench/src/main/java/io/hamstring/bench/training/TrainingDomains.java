package io.hamstring.bench.training;

import io.hamstring.dns.detector.RegisteredDomain;
import java.util.Optional;
import java.util.Set;

/**
 * Splits the training names into label and suffix by fixed rules instead of by the Public Suffix
 * List. That list changes with each version of Guava, which would change the model and its
 * checksum.
 */
final class TrainingDomains {

  /** Hosting and dynamic DNS providers that give each customer a subdomain. */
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

  /** Names under these top-level domains are excluded from the training data. */
  private static final Set<String> LEFT_OUT = Set.of("ad", "arpa", "home", "router");

  private TrainingDomains() {}

  /**
   * Splits a name; empty if it has only one label or an excluded top-level domain.
   *
   * @param name in lower case
   */
  static Optional<RegisteredDomain> of(String name) {
    var labels = name.split("\\.");
    int last = labels.length - 1;
    if (last < 1 || LEFT_OUT.contains(labels[last])) {
      return Optional.empty();
    }
    var lastTwo = labels[last - 1] + '.' + labels[last];
    boolean isSuffix =
        labels[last].length() == 2 && CATEGORIES.contains(labels[last - 1])
            || PROVIDERS.contains(lastTwo);
    return Optional.of(
        last > 1 && isSuffix
            ? new RegisteredDomain(labels[last - 2], lastTwo)
            : new RegisteredDomain(labels[last - 1], labels[last]));
  }
}
