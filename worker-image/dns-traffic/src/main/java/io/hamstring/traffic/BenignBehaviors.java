package io.hamstring.traffic;

import io.hamstring.traffic.ClientBehavior.DnsQuestion;
import java.net.IDN;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;

/**
 * Creates clients without malware: people who browse, and software that asks for odd names. Domains
 * that do not exist come from sites that the model does not know.
 */
public final class BenignBehaviors {

  private static final List<String> WORDS =
      List.of(
          ("app auth backup build cache chat data db desk dev docs edge file front gate git help"
                  + " host info intra lab ldap mail media meet node office portal print proxy report"
                  + " search shop sql stage stats store sync test time video vpn web wiki")
              .split(" "));

  private static final List<String> FOREIGN_WORDS =
      List.of(
          ("bücher müller-straße übergrößen käse-läden grün-öl schönheit žluťoučký-kůň españa-niños"
                  + " señal-año corazón façade-hôtel crème-brûlée forêt-éternelle łódź-żeglarska"
                  + " gęś-zupa çiçek-şehir ışık-dünyası россия-сегодня новости магазин-книг погода"
                  + " ελλάδα-νέα θάλασσα 日本語 東京観光 中文网 北京大学 한국어 서울여행"
                  + " अखबार ไทยแลนด์ việt-nam-đất")
              .split(" "));

  private final List<String> sites = new ArrayList<>();
  private final List<String> unknownSites;

  public BenignBehaviors(DomainNames names) {
    names.sites().values().forEach(sites::addAll);
    unknownSites = names.heldOutSites();
  }

  /** Creates one client of each kind; {@code random} chooses its sites and software. */
  public List<ClientBehavior> all(Random random) {
    var browsing = browsing(random);
    return List.of(
        browsing,
        browsing(random),
        browsing(random),
        adBlocker(random).with(browsing),
        virusScanner(random).with(browsing),
        contentDelivery(random).with(browsing),
        mailServer(),
        visitor("resolver", 240, 20),
        searchDomain(random),
        browserProbes(random).with(browsing),
        localNames().with(browsing),
        foreignNames().with(browsing),
        monitoring(random).with(browsing),
        visitor("link checker", 60, 7),
        failingResolver(random),
        redirectingResolver(browsing));
  }

  /** A person who browses, with a few typing errors and sites that no longer exist. */
  public ClientBehavior browsing(Random session) {
    var favorites = sample(sites, 60, session);
    return new ClientBehavior(
        "browsing",
        8,
        random -> {
          int kind = random.nextInt(100);
          if (kind < 3) {
            return DnsQuestion.missing(mistyped(any(favorites, random), random));
          }
          return kind < 4
              ? DnsQuestion.missing(any(unknownSites, random))
              : DnsQuestion.existing(host(any(kind < 80 ? favorites : sites, random), random));
        });
  }

  /** The resolver says that advertising sites do not exist. */
  private ClientBehavior adBlocker(Random session) {
    var blocked = sample(sites, 40, session);
    return new ClientBehavior(
        "ad blocker", 8, random -> DnsQuestion.missing(host(any(blocked, random), random)));
  }

  private static ClientBehavior virusScanner(Random session) {
    var service =
        any(
            List.of(
                "avqs.mcafee.com", "sophosxl.net", "c.e5.sk", "hash.cymru.com", "dbl.spamhaus.org"),
            session);
    return new ClientBehavior(
        "virus scanner",
        12,
        random ->
            new DnsQuestion(
                text("0123456789abcdef", 32, random) + '.' + service,
                random.nextBoolean() ? "A" : "TXT",
                random.nextBoolean() ? "NOERROR" : "NXDOMAIN"));
  }

  private static ClientBehavior contentDelivery(Random session) {
    var networks =
        List.of("cloudfront.net", "googlevideo.com", "akamaiedge.net", "new-delivery.net");
    var hosts = new ArrayList<String>();
    for (int i = 0; i < 200; i++) {
      hosts.add("d" + text("0123456789abcdefghijklmnopqrstuvwxyz", 13, session));
    }
    return new ClientBehavior(
        "content delivery",
        10,
        random -> DnsQuestion.existing(any(hosts, random) + '.' + any(networks, random)));
  }

  /** It checks senders: their domains, their addresses, and lists of spam senders. */
  private ClientBehavior mailServer() {
    return new ClientBehavior(
        "mail server",
        60,
        random -> {
          var sender = any(random.nextInt(8) == 0 ? unknownSites : sites, random);
          var response = random.nextInt(8) == 0 ? "NXDOMAIN" : "NOERROR";
          return switch (random.nextInt(6)) {
            case 0 -> new DnsQuestion(sender, "MX", response);
            case 1 -> new DnsQuestion(sender, "TXT", response);
            case 2 -> new DnsQuestion(address(random) + ".in-addr.arpa", "PTR", "NXDOMAIN");
            case 3 -> DnsQuestion.missing(address(random) + ".zen.spamhaus.org");
            case 4 -> DnsQuestion.missing(sender + ".dbl.new-blocklist.org");
            default -> new DnsQuestion(sender, "A", response);
          };
        });
  }

  /** It visits sites that nobody else visits, and one in {@code sitesPerMissing} does not exist. */
  private ClientBehavior visitor(String id, double questionsPerMinute, int sitesPerMissing) {
    return new ClientBehavior(
        id,
        questionsPerMinute,
        random ->
            random.nextInt(sitesPerMissing) == 0
                ? DnsQuestion.missing(any(unknownSites, random))
                : DnsQuestion.existing(host(any(sites, random), random)));
  }

  /** It looks up each name in the company's own domain first. */
  private ClientBehavior searchDomain(Random session) {
    var company = any(unknownSites, session);
    Queue<DnsQuestion> waiting = new ArrayDeque<>();
    return new ClientBehavior(
        "search domain",
        16,
        random -> {
          if (waiting.isEmpty()) {
            var name = host(any(sites, random), random);
            waiting.add(DnsQuestion.missing(name + '.' + company));
            waiting.add(DnsQuestion.existing(name));
          }
          return waiting.remove();
        });
  }

  /** Chromium asks for random names to find out whether the resolver tells the truth. */
  private ClientBehavior browserProbes(Random session) {
    var suffix = any(List.of("", ".lan", ".corp", ".intern", "." + any(sites, session)), session);
    return new ClientBehavior(
        "browser probes",
        3,
        random ->
            DnsQuestion.missing(
                text("abcdefghijklmnopqrstuvwxyz", 7 + random.nextInt(9), random) + suffix));
  }

  private static ClientBehavior localNames() {
    return new ClientBehavior(
        "local names",
        10,
        random ->
            switch (random.nextInt(4)) {
              case 0 -> new DnsQuestion("_ipp._tcp.local", "PTR", "");
              case 1 -> new DnsQuestion(address(random) + ".in-addr.arpa", "PTR", "NXDOMAIN");
              case 2 -> new DnsQuestion("*", "NBSTAT", "");
              default -> DnsQuestion.missing("wpad");
            });
  }

  /** Names with letters outside of ASCII; half of them do not exist. */
  private static ClientBehavior foreignNames() {
    return new ClientBehavior(
        "foreign names",
        3,
        random -> {
          var name = IDN.toASCII(any(FOREIGN_WORDS, random) + random.nextInt(3));
          var domain = name + any(List.of(".com", ".net", ".de", ".xn--p1ai"), random);
          return random.nextBoolean() ? DnsQuestion.missing(domain) : DnsQuestion.existing(domain);
        });
  }

  /** It asks for all hosts of its company. */
  private ClientBehavior monitoring(Random session) {
    var company = any(unknownSites, session);
    return new ClientBehavior(
        "monitoring",
        120,
        random ->
            DnsQuestion.existing(
                "%s-%03d.%s.%s"
                    .formatted(
                        any(WORDS, random), random.nextInt(300), any(WORDS, random), company)));
  }

  /** Its resolver fails or does not respond for many names. */
  private ClientBehavior failingResolver(Random session) {
    var response = session.nextBoolean() ? "SERVFAIL" : "";
    return new ClientBehavior(
        "failing resolver",
        10,
        random ->
            new DnsQuestion(
                host(any(sites, random), random),
                "A",
                random.nextInt(3) == 0 ? "NOERROR" : response));
  }

  /** Its resolver answers every question, also for names that do not exist. */
  private static ClientBehavior redirectingResolver(ClientBehavior browsing) {
    return new ClientBehavior(
        "redirecting resolver",
        browsing.questionsPerMinute(),
        random -> DnsQuestion.existing(browsing.questions().apply(random).name()));
  }

  private static String host(String site, Random random) {
    return switch (random.nextInt(4)) {
      case 0 -> site;
      case 1 -> any(WORDS, random) + '.' + site;
      default -> "www." + site;
    };
  }

  private static String mistyped(String name, Random random) {
    int at = Math.min(name.length() - 2, random.nextInt(5));
    var rest = name.substring(at + 1);
    return switch (random.nextInt(3)) {
      case 0 -> name.substring(0, at) + rest;
      case 1 -> name.substring(0, at) + rest.charAt(0) + name.charAt(at) + rest.substring(1);
      default -> name.substring(0, at) + text("abcdefghijklmnopqrstuvwxyz", 1, random) + rest;
    };
  }

  static String address(Random random) {
    return "%d.%d.%d.%d"
        .formatted(
            random.nextInt(256), random.nextInt(256), random.nextInt(256), random.nextInt(256));
  }

  private static List<String> sample(List<String> texts, int count, Random random) {
    return random.ints(count, 0, texts.size()).mapToObj(texts::get).toList();
  }

  static <T> T any(List<T> items, Random random) {
    return items.get(random.nextInt(items.size()));
  }

  static String text(String alphabet, int length, Random random) {
    var text = new StringBuilder(length);
    for (int i = 0; i < length; i++) {
      text.append(alphabet.charAt(random.nextInt(alphabet.length())));
    }
    return text.toString();
  }
}
