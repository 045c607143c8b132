package io.hamstring.dns.alerter;

import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.dns.detector.DomainSet;
import io.hamstring.dns.detector.Finding;
import io.hamstring.dns.detector.RegisteredDomain;
import io.hamstring.dns.format.IpAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Clients and domains that never cause an alert.
 *
 * @param domains registered domains or names below them
 */
record AllowList(List<Subnet> clients, DomainSet domains) {

  static AllowList of(ConfigSection config) {
    var subnets = new HashSet<Subnet>();
    var texts = config.texts("allowedClients");
    for (int i = 0; i < texts.size(); i++) {
      var subnet = Subnet.parse(texts.get(i));
      if (subnet.isEmpty()) {
        config.problem(
            "allowedClients[" + i + "]",
            "must be an address or a subnet such as 10.0.0.0/8, was '" + texts.get(i) + "'");
      }
      subnet.ifPresent(subnets::add);
    }
    return new AllowList(List.copyOf(subnets), DomainSet.of(config.texts("allowedDomains")));
  }

  /** An address, or all addresses that begin with the same bits. */
  record Subnet(String network, int prefix) {

    private static final int MAPPING_BITS = 96;

    static Optional<Subnet> parse(String text) {
      int slash = text.indexOf('/');
      var address = IpAddress.parse(slash < 0 ? text : text.substring(0, slash));
      try {
        return address.flatMap(
            ip -> {
              int bits = 8 * ip.octets().length;
              int prefix = slash < 0 ? bits : prefix(text, slash, ip);
              return prefix < 0 || prefix > bits
                  ? Optional.empty()
                  : Optional.of(new Subnet(ip.subnet(prefix, prefix), prefix));
            });
      } catch (NumberFormatException noPrefix) {
        return Optional.empty();
      }
    }

    /**
     * The prefix length of a subnet. For an IPv4-mapped address such as {@code
     * ::ffff:10.0.0.0/104}, the 96 bits before the IPv4 address are subtracted.
     */
    private static int prefix(String text, int slash, IpAddress address) {
      int length = Integer.parseInt(text.substring(slash + 1));
      return address.isV4() && text.contains(":") && length >= 0
          ? Math.max(0, length - MAPPING_BITS)
          : length;
    }

    boolean contains(IpAddress address) {
      return address.subnet(prefix, prefix).equals(network);
    }
  }

  boolean allowsClient(String client) {
    return IpAddress.parse(client)
        .filter(address -> clients.stream().anyMatch(subnet -> subnet.contains(address)))
        .isPresent();
  }

  /**
   * Removes the allowed domains and their names from a finding. Returns empty if the finding's
   * client is allowed. Also returns empty if more than half of its names are allowed, because the
   * remaining names alone are not suspicious.
   */
  Optional<Finding> withoutAllowed(Finding finding) {
    if (clients.isEmpty() && domains.isEmpty()) {
      return Optional.of(finding);
    }
    if (allowsClient(finding.client())) {
      return Optional.empty();
    }
    var kept = finding.names().stream().filter(name -> !domains.covers(name)).toList();
    if (kept.size() == finding.names().size()) {
      return Optional.of(finding);
    }
    var keptDomains =
        kept.stream()
            .flatMap(name -> RegisteredDomain.of(name).stream())
            .map(RegisteredDomain::toString)
            .collect(Collectors.toSet());
    var remaining = finding.domains().stream().filter(keptDomains::contains).toList();
    return 2 * kept.size() < finding.names().size() || kept.isEmpty()
        ? Optional.empty()
        : Optional.of(finding.with(remaining, kept));
  }
}
