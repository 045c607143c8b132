package io.hamstring.dns.detector;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.net.IDN;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A set of domains of any depth, each including its subdomains. Immutable. */
public final class DomainSet {

  private final Set<String> domains;

  private DomainSet(Set<String> domains) {
    this.domains = domains;
  }

  /** Creates a set, ignoring letter case, a trailing dot, and a leading dot or {@code *.}. */
  public static DomainSet of(Collection<String> domains) {
    return new DomainSet(
        domains.stream()
            .map(domain -> normalized(domain.strip().replaceFirst("^\\*\\.", "")))
            .flatMap(domain -> Stream.of(domain, inPunycode(domain)))
            .collect(Collectors.toSet()));
  }

  /**
   * Converts a domain to Punycode, because users write bücher.example while logs contain
   * xn--bcher-kva.example.
   */
  private static String inPunycode(String domain) {
    try {
      return IDN.toASCII(domain, IDN.ALLOW_UNASSIGNED);
    } catch (IllegalArgumentException noName) {
      return domain;
    }
  }

  /** The built-in list of domains under which harmless software asks for encoded names. */
  public static List<String> lookupDomains() {
    return new String(ModelResource.read(ModelResource.class, "lookup-domains.txt"), US_ASCII)
        .lines()
        .filter(line -> !line.startsWith("#") && !line.isBlank())
        .flatMap(line -> Arrays.stream(line.split(" ")))
        .toList();
  }

  public boolean isEmpty() {
    return domains.isEmpty();
  }

  /** Whether the name is one of the domains, or lies below one. */
  public boolean covers(String name) {
    var rest = normalized(name);
    while (!domains.contains(rest)) {
      int dot = rest.indexOf('.');
      if (dot < 0) {
        return false;
      }
      rest = rest.substring(dot + 1);
    }
    return true;
  }

  private static String normalized(String name) {
    return RegisteredDomain.withoutDots(name).toLowerCase(Locale.ROOT);
  }
}
