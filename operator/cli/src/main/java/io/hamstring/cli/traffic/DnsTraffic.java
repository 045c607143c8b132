package io.hamstring.cli.traffic;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.traffic.BenignBehaviors;
import io.hamstring.traffic.ClientBehavior;
import io.hamstring.traffic.DomainNames;
import io.hamstring.traffic.MalwareBehaviors;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Generates an endless DNS log in the format of HAMSTRING's Zeek sensor, with one JSON object in
 * each line. It contains normal clients, planted clients that behave like malware, and a few
 * invalid lines. The same arguments give the same lines.
 */
public final class DnsTraffic {

  private static final long FIRST_HOLD_OUT_SEED = 70_000;
  private static final Instant FIRST_QUERY = Instant.parse("2026-03-01T12:00:00Z");
  private static final Duration BETWEEN_QUERIES = Duration.ofMillis(50);
  private static final int LINES_PER_INVALID_LINE = 250;
  private static final int IPV4_SUBNETS = 8;
  private static final int IPV6_SUBNETS = 3;
  private static final int CLIENTS_PER_SUBNET = 9;
  private static final int CLIENTS_PER_PLANTED_CLIENT = 5;
  private static final DateTimeFormatter TIMESTAMP =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss").withZone(ZoneOffset.UTC);

  private final DomainNames names = DomainNames.load();
  private final List<Client> clients = new ArrayList<>();
  private final Random random;
  private final boolean heldOut;
  private Instant now = FIRST_QUERY;
  private long count;

  /** A client that sends DNS questions. Its weight says how often, relative to the others. */
  private record Client(String address, int weight, ClientBehavior behavior, boolean planted) {}

  /**
   * @param seed from 70,000 on, all malware is from families that the built-in model was not
   *     trained on
   */
  public DnsTraffic(long seed) {
    random = new Random(seed);
    heldOut = seed >= FIRST_HOLD_OUT_SEED;
    var benign = new BenignBehaviors(names);
    var addresses = addresses();
    int first = random.nextInt(CLIENTS_PER_PLANTED_CLIENT);
    for (int i = 0; i < addresses.size(); i++) {
      if (i % CLIENTS_PER_PLANTED_CLIENT == first) {
        var malware = malware(i / CLIENTS_PER_PLANTED_CLIENT);
        clients.add(new Client(addresses.get(i), 6, malware.with(benign.browsing(random)), true));
      } else {
        var behaviors = benign.all(random);
        var behavior = behaviors.get(random.nextInt(behaviors.size()));
        clients.add(new Client(addresses.get(i), 1 + random.nextInt(8), behavior, false));
      }
    }
  }

  private List<String> addresses() {
    var addresses = new ArrayList<String>();
    for (int subnet = 0; subnet < IPV4_SUBNETS; subnet++) {
      int third = 1 + subnet * 16 + random.nextInt(16);
      for (int client = 0; client < CLIENTS_PER_SUBNET; client++) {
        addresses.add("10.20." + third + "." + (10 + client * 25 + random.nextInt(25)));
      }
    }
    for (int subnet = 0; subnet < IPV6_SUBNETS; subnet++) {
      for (int client = 0; client < CLIENTS_PER_SUBNET; client++) {
        addresses.add(
            "2001:db8:%x::%x".formatted(0x20 + subnet, 0x100 + client * 64 + random.nextInt(64)));
      }
    }
    return addresses;
  }

  /** Two of three planted clients ask for generated names, and the third uses a tunnel. */
  private ClientBehavior malware(int number) {
    if (number % 3 == 2) {
      var sites = names.heldOutSites();
      var tunnels = MalwareBehaviors.tunnels(sites.get(random.nextInt(sites.size())), random);
      return tunnels.get(number % tunnels.size());
    }
    var families =
        names.families().keySet().stream()
            .filter(family -> DomainNames.isHeldOut(family) == heldOut)
            .toList();
    var family = families.get((number - number / 3) % families.size());
    var runs = names.families().get(family);
    return MalwareBehaviors.infected(family, runs.get(random.nextInt(runs.size())), 12, "NXDOMAIN");
  }

  /** The planted clients: address and family of names. */
  public Map<String, String> planted() {
    var planted = new TreeMap<String, String>();
    clients.stream()
        .filter(Client::planted)
        .forEach(client -> planted.put(client.address(), client.behavior().id()));
    return planted;
  }

  /**
   * The lines of the log; there are infinitely many.
   *
   * @param onlyJson leaves out lines that only a log server accepts
   */
  public Stream<byte[]> lines(boolean onlyJson) {
    return Stream.generate(this::next).filter(line -> !onlyJson || line[0] == '{');
  }

  public byte[] next() {
    now = now.plus(BETWEEN_QUERIES);
    count++;
    var line = queryLine(nextClient());
    var text = random.nextInt(LINES_PER_INVALID_LINE) == 0 ? invalidLine(line) : line.toString();
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private Client nextClient() {
    int drawn = random.nextInt(clients.stream().mapToInt(Client::weight).sum());
    int i = 0;
    while (drawn >= clients.get(i).weight()) {
      drawn -= clients.get(i).weight();
      i++;
    }
    return clients.get(i);
  }

  private ObjectNode queryLine(Client client) {
    var dnsQuestion = client.behavior().questions().apply(random);
    var line = JsonNodeFactory.instance.objectNode();
    line.put("ts", TIMESTAMP.format(now));
    line.put("uid", "C%017x".formatted(count));
    line.put("src_ip", client.address());
    line.put("src_port", 1024 + random.nextInt(64512));
    line.put("dns_server_ip", client.address().indexOf(':') < 0 ? "10.10.0.53" : "2001:db8:53::53");
    line.put("dns_server_port", 53);
    line.put("domain_name", dnsQuestion.name());
    line.put("record_type", dnsQuestion.recordType());
    if (dnsQuestion.exists()) {
      line.putArray("response_ip").add(answer(dnsQuestion.recordType()));
      line.putArray("ttls").add(60 + random.nextInt(3600));
    }
    line.put("rejected", false);
    if (!dnsQuestion.responseCode().isEmpty()) {
      line.put("status_code", dnsQuestion.responseCode());
    }
    line.put("size", 40 + dnsQuestion.name().length() + random.nextInt(200));
    return line;
  }

  private static String answer(String recordType) {
    return switch (recordType) {
      case "AAAA" -> "2001:db8:feed::1";
      case "TXT" -> "TXT 4 done";
      default -> "198.51.100.7";
    };
  }

  private String invalidLine(ObjectNode line) {
    return switch (random.nextInt(5)) {
      case 0 -> "#close " + line.get("ts").asText();
      case 1 -> line.put("src_ip", "10.20.300.4").toString();
      case 2 -> line.put("domain_name", "").toString();
      case 3 -> line.put("ts", "yesterday").toString();
      default -> line.without(List.of("src_ip")).toString();
    };
  }
}
