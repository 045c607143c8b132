package io.hamstring.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The HTTP proxy through which an API server is reached, chosen by the rules of kubectl. The
 * fabric8 client's rules differ: that client confuses the proxy's URL scheme with the server's, and
 * uses the proxy even for loopback addresses.
 *
 * @param origin the kubeconfig field or the environment variable that names the proxy
 * @param login {@code user:password}, or null
 */
record ProxyRoute(String origin, HostAndPort address, String login) {

  private static final Pattern URL = Pattern.compile("(?:(\\w+)://)?(?:(.*)@)?([^/@]+)(?:/.*)?");
  private static final Pattern CIDR = Pattern.compile("(.+)/(\\d{1,3})");
  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;

  /**
   * Finds the proxy for a server; empty for a direct connection.
   *
   * @param proxyUrl the cluster's {@code proxy-url}, which overrides all variables, or null
   * @throws IOException if the proxy cannot be used; the message has the remedy
   */
  static Optional<ProxyRoute> to(URI server, String proxyUrl, Map<String, String> variables)
      throws IOException {
    if (Kubeconfig.isSet(proxyUrl)) {
      return Optional.of(parse("the kubeconfig's proxy-url", proxyUrl));
    }
    boolean isTls = "https".equalsIgnoreCase(server.getScheme());
    var variable = firstSet(isTls ? "HTTPS_PROXY" : "HTTP_PROXY", variables);
    if (variable.isEmpty()) {
      return Optional.empty();
    }
    var target =
        HostAndPort.fromString(server.getRawAuthority().toLowerCase(Locale.ROOT))
            .withDefaultPort(isTls ? HTTPS_PORT : HTTP_PORT);
    var exceptions = firstSet("NO_PROXY", variables).map(variables::get).orElse("");
    boolean isDirect =
        isLoopback(target.getHost())
            || Stream.of(exceptions.toLowerCase(Locale.ROOT).split(","))
                .anyMatch(entry -> covers(entry.strip(), target));
    return isDirect
        ? Optional.empty()
        : Optional.of(parse(variable.get(), variables.get(variable.get())));
  }

  private static Optional<String> firstSet(String name, Map<String, String> variables) {
    return Stream.of(name, name.toLowerCase(Locale.ROOT))
        .filter(spelling -> Kubeconfig.isSet(variables.get(spelling)))
        .findFirst();
  }

  private static boolean isLoopback(String host) {
    return host.equals("localhost")
        || InetAddresses.isInetAddress(host) && InetAddresses.forString(host).isLoopbackAddress();
  }

  /** Whether an entry of NO_PROXY applies to the server. An invalid entry applies to none. */
  private static boolean covers(String entry, HostAndPort server) {
    if (entry.equals("*")) {
      return true;
    }
    var range = CIDR.matcher(entry);
    if (range.matches()) {
      return sharePrefix(range.group(1), server.getHost(), Integer.parseInt(range.group(2)));
    }
    return hostAndPort(entry)
        .filter(given -> given.getPortOrDefault(server.getPort()) == server.getPort())
        .filter(given -> coversHost(given.getHost(), server.getHost()))
        .isPresent();
  }

  private static boolean coversHost(String entry, String host) {
    if (InetAddresses.isInetAddress(host)) {
      return InetAddresses.isInetAddress(entry)
          && InetAddresses.forString(entry).equals(InetAddresses.forString(host));
    }
    var domain = entry.replaceFirst("^\\*\\.", ".");
    return domain.startsWith(".")
        ? host.endsWith(domain)
        : !domain.isEmpty() && ("." + host).endsWith("." + domain);
  }

  private static boolean sharePrefix(String network, String host, int bits) {
    if (!InetAddresses.isInetAddress(network) || !InetAddresses.isInetAddress(host)) {
      return false;
    }
    var networkBytes = InetAddresses.forString(network).getAddress();
    var hostBytes = InetAddresses.forString(host).getAddress();
    var difference = new BigInteger(1, networkBytes).xor(new BigInteger(1, hostBytes));
    return networkBytes.length == hostBytes.length
        && difference.bitLength() <= networkBytes.length * Byte.SIZE - bits;
  }

  private static Optional<HostAndPort> hostAndPort(String text) {
    try {
      return Optional.of(HostAndPort.fromString(text));
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  private static ProxyRoute parse(String origin, String url) throws IOException {
    var parts = URL.matcher(url.strip());
    var address = parts.matches() ? hostAndPort(parts.group(3)) : Optional.<HostAndPort>empty();
    if (address.isEmpty() || address.get().getHost().isEmpty()) {
      throw new IOException(origin + " is not a valid proxy; write it as http://HOST:PORT");
    }
    if (parts.group(1) != null && !parts.group(1).equalsIgnoreCase("http")) {
      throw new IOException(
          "%s names a proxy of the type %s://, but only http:// is supported; %s"
              .formatted(origin, parts.group(1), Kubeconfig.USE_KUBECTL_PROXY));
    }
    var login = parts.group(2);
    return new ProxyRoute(
        origin, address.get().withDefaultPort(HTTP_PORT), login == null ? null : decoded(login));
  }

  /**
   * Percent-decodes a {@code user:password} pair. Plus signs, and percent signs that do not start
   * an escape, are kept literally.
   */
  private static String decoded(String login) {
    var escaped = login.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B");
    return URLDecoder.decode(escaped, UTF_8) + (login.contains(":") ? "" : ":");
  }

  void applyTo(HttpClient.Builder http) {
    http.proxyType(HttpClient.ProxyType.HTTP)
        .proxyAddress(new InetSocketAddress(address.getHost(), address.getPort()));
    if (login != null) {
      // Enable Basic authentication for CONNECT requests, which the JDK disables by default. The
      // JDK reads this property only once, at its first request.
      System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
      http.proxyAuthorization(HttpClientUtils.basicCredentials(login));
    }
  }

  /** Describes the proxy for messages, without its login. */
  @Override
  public String toString() {
    return "the proxy %s from %s".formatted(address, origin);
  }
}
