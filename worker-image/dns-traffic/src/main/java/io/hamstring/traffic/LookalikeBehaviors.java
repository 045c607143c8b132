package io.hamstring.traffic;

import static io.hamstring.traffic.BenignBehaviors.address;
import static io.hamstring.traffic.BenignBehaviors.any;
import static io.hamstring.traffic.BenignBehaviors.text;

import io.hamstring.traffic.ClientBehavior.DnsQuestion;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;

/**
 * Simulates harmless software whose DNS queries resemble those of a tunnel. Each client uses its
 * own domain, so the detector cannot recognize a domain as harmless by its many clients.
 */
public final class LookalikeBehaviors {

  private static final String HEX = "0123456789abcdef";
  private static final String ALPHANUMERIC = "0123456789abcdefghijklmnopqrstuvwxyz";

  private final List<String> sites;
  private final String domain;

  public LookalikeBehaviors(List<String> sites, Random session) {
    this.sites = sites;
    this.domain = any(sites, session);
  }

  /** The variants with which the detector was tuned. */
  public List<ClientBehavior> forTuning() {
    return List.of(
        client("health check", 60, _ -> DnsQuestion.existing("api." + domain)),
        client("version check", 12, random -> txt("current", "1.4." + random.nextInt(3))),
        client("configuration in TXT", 12, _ -> txt("config", fixed(1, 240))),
        client("polling with a nonce", 2, random -> exists(text(HEX, 12, random) + ".ping")),
        client("mail authentication", 60, this::mailAuthentication),
        client("address list", 60, random -> txt(address(random) + ".bl", "listed")),
        client("random letter case", 60, this::randomCase),
        client("Active Directory", 30, this::activeDirectory),
        client("search suffix", 30, this::cloudNameWithSuffix),
        client("numbered hosts", 120, random -> exists("node" + random.nextInt(900))),
        client("deleted cloud hosts", 4, LookalikeBehaviors::deletedCloudHost),
        client("multicast DNS", 30, LookalikeBehaviors::multicast));
  }

  /** The variants that are set aside for measuring. Do not tune the detector with them. */
  public List<ClientBehavior> heldOut() {
    return List.of(
        client("time in TXT", 30, random -> txt("now", "17723" + random.nextInt(99_999))),
        client("licence check", 0.5, random -> txt(text(HEX, 16, random) + ".lic", "ok")),
        client("SPF macros", 30, random -> txt(address(random) + "._spf", "v=spf1 -all")),
        client("domain list", 40, random -> lookup(any(sites, random) + ".uri")),
        client("IPv6 list", 20, random -> lookup(nibbles(random) + ".v6")),
        client("certificates", 6, this::certificateChallenge),
        client("service discovery", 60, this::serviceDiscovery),
        client("hosts by address", 60, random -> exists("ip-" + address(random).replace('.', '-'))),
        client("map tiles", 120, random -> exists("t" + random.nextInt(8) + ".tiles")),
        client(
            "short host names",
            60,
            random -> exists("pc%02d.b%d".formatted(random.nextInt(60), random.nextInt(6)))),
        client("Kubernetes", 120, LookalikeBehaviors::kubernetes));
  }

  private static ClientBehavior client(
      String id, double perMinute, Function<Random, DnsQuestion> questions) {
    return new ClientBehavior(id, perMinute, questions);
  }

  private DnsQuestion exists(String prefix) {
    return DnsQuestion.existing(prefix + '.' + domain);
  }

  private DnsQuestion lookup(String prefix) {
    return DnsQuestion.missing(prefix + '.' + domain);
  }

  private DnsQuestion txt(String prefix, String answer) {
    return new DnsQuestion(prefix + '.' + domain, "TXT", "NOERROR", answer);
  }

  /** A random text that is always the same for this domain and number. */
  private String fixed(int number, int length) {
    return text(ALPHANUMERIC, length, new Random(31L * domain.hashCode() + number));
  }

  private DnsQuestion mailAuthentication(Random random) {
    int number = random.nextInt(8);
    return switch (random.nextInt(4)) {
      case 0 -> txt("_dmarc", "v=DMARC1; p=reject");
      case 1 -> txt("spf" + number, "v=spf1" + " ip4:198.51.100.0/24".repeat(20));
      case 2 -> txt(fixed(number, 32) + "._domainkey", "p=" + fixed(number, 392));
      default -> txt("s" + number + "._domainkey", "v=DKIM1; k=rsa; p=" + fixed(number, 392));
    };
  }

  /** A query with random letter case, which resolvers use to make answers harder to forge. */
  private DnsQuestion randomCase(Random random) {
    var name = new StringBuilder();
    for (char c : (fixed(1, 32) + '.' + fixed(2, 32) + '.' + domain).toCharArray()) {
      name.append(random.nextBoolean() ? Character.toUpperCase(c) : c);
    }
    return DnsQuestion.existing(name.toString());
  }

  private DnsQuestion activeDirectory(Random random) {
    var guid = UUID.nameUUIDFromBytes(new byte[] {(byte) random.nextInt(80)});
    return random.nextBoolean()
        ? new DnsQuestion(guid + "._msdcs." + domain, "CNAME", "NOERROR", "dc1." + domain)
        : new DnsQuestion("_ldap._tcp." + guid + ".domains._msdcs." + domain, "SRV", "NOERROR");
  }

  private DnsQuestion cloudNameWithSuffix(Random random) {
    var host =
        any(
            List.of(
                "%s-1234567890.eu-west-1.elb.amazonaws.com",
                "%s.blob.core.windows.net", "%s.cloudfront.net", "%s.db.madeupcloud.com"),
            random);
    return lookup(host.formatted(text(HEX, 32, random)) + ".corp");
  }

  private static DnsQuestion deletedCloudHost(Random random) {
    var cloud = any(List.of(".cloudfront.net", ".s3.amazonaws.com", ".azurewebsites.net"), random);
    return DnsQuestion.missing(text(ALPHANUMERIC, 14, random) + cloud);
  }

  private static DnsQuestion multicast(Random random) {
    var device = text(HEX, 32, new Random(random.nextInt(60)));
    return new DnsQuestion("Chromecast-" + device + "._googlecast._tcp.local", "TXT", "");
  }

  private static String nibbles(Random random) {
    return MalwareBehaviors.inLabels(text(HEX, 32, random), 1);
  }

  private DnsQuestion certificateChallenge(Random random) {
    return txt("_acme-challenge.app" + random.nextInt(500), text(ALPHANUMERIC, 43, random));
  }

  private DnsQuestion serviceDiscovery(Random random) {
    var name = "_http._tcp.service" + random.nextInt(200) + '.' + domain;
    return new DnsQuestion(name, "SRV", "NOERROR", "node7." + domain);
  }

  private static DnsQuestion kubernetes(Random random) {
    var pod = "web-" + text(HEX, 10, random) + '-' + text(ALPHANUMERIC, 5, random);
    return DnsQuestion.existing(pod + ".web.shop.svc.cluster.local");
  }
}
