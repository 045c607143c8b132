package io.hamstring.bench.detection;

import io.hamstring.bench.detection.DetectionMain.Result;
import io.hamstring.bench.detection.SimulatedLog.Query;
import io.hamstring.dns.detector.Finding;
import io.hamstring.dns.detector.NameModel;
import io.hamstring.traffic.ClientBehavior.DnsQuestion;
import io.hamstring.traffic.DomainNames;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * Measures whether slow DNS tunnels and slow malware with a domain generation algorithm (DGA) are
 * still detected when the state stores are full. The stores are filled by many harmless clients in
 * one partition. Within ten minutes, each harmless client queries one name that leaves an entry in
 * a store: a random host name, a hash, or a domain that does not exist.
 */
final class LargeNetwork {

  private static final int PLANTED = 20;
  private static final int MILLIS = 600_000;
  private static final int BETWEEN_SLOW_QUERIES = 15_000;
  private static final String TUNNEL_SUBNET = "192.168.1.";
  private static final String INFECTED_SUBNET = "192.168.2.";

  private final List<String> sites;
  private final Random random = new Random(12);
  private final SimulatedLog log = new SimulatedLog();

  record Outcome(Result tunnels, Result infected, int falseAlarms, long evictions) {}

  LargeNetwork(DomainNames names) {
    sites = names.heldOutSites();
  }

  Outcome measure(int clients) throws Exception {
    for (int i = 0; i < clients; i++) {
      add(
          random.nextInt(MILLIS),
          "10." + (i >> 16) + '.' + (i >> 8 & 255) + '.' + (i & 255),
          harmless());
    }
    for (int i = 0; i < PLANTED; i++) {
      for (int at = random.nextInt(BETWEEN_SLOW_QUERIES); at < MILLIS; at += BETWEEN_SLOW_QUERIES) {
        var data = label(50) + ".madeuprelay" + i + ".net";
        add(at, TUNNEL_SUBNET + i, new DnsQuestion(data, "A", "NOERROR"));
        add(at, INFECTED_SUBNET + i, new DnsQuestion(label(14) + ".com", "A", "NXDOMAIN"));
      }
    }
    var measurement = new DetectionMeasurement(NameModel.load(), Duration.ofSeconds(2));
    var reported =
        measurement.findings(Arrival.SORTED.lines(log.sorted(), random)).stream()
            .map(Finding::client)
            .collect(Collectors.toSet());
    int tunnels =
        (int) reported.stream().filter(client -> client.startsWith(TUNNEL_SUBNET)).count();
    int infected =
        (int) reported.stream().filter(client -> client.startsWith(INFECTED_SUBNET)).count();
    return new Outcome(
        new Result(PLANTED, tunnels),
        new Result(PLANTED, infected),
        reported.size() - tunnels - infected,
        measurement.evictions());
  }

  private DnsQuestion harmless() {
    var site = sites.get(random.nextInt(sites.size()));
    return switch (random.nextInt(4)) {
      case 0 -> new DnsQuestion(site, "A", "NXDOMAIN");
      case 1 -> new DnsQuestion(label(60) + ".hash.madeupscanner.com", "A", "NOERROR");
      default -> new DnsQuestion(label(12 + random.nextInt(21)) + '.' + site, "A", "NOERROR");
    };
  }

  private void add(int millis, String client, DnsQuestion question) {
    log.add(new Query(SimulatedLog.START + millis, random.nextLong(), client, question));
  }

  private String label(int length) {
    return new BigInteger(5 * length, random).toString(32);
  }
}
