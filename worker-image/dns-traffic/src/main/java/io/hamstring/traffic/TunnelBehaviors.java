package io.hamstring.traffic;

import static io.hamstring.traffic.BenignBehaviors.any;
import static io.hamstring.traffic.BenignBehaviors.text;

import io.hamstring.traffic.ClientBehavior.DnsQuestion;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Simulates DNS tunnels whose names carry little data or have an unusual form. The variants named
 * after iodine and dnscat2 follow the protocol documents of these tools; the others are made up.
 *
 * <p>The ID of a behavior has the form {@code kind: variant}. A {@link ClientBehavior} can contain
 * a counter, so each client needs its own instance.
 */
public final class TunnelBehaviors {

  private static final String DIGITS = "0123456789";
  private static final String HEX = DIGITS + "abcdef";
  private static final String LOWER = "abcdefghijklmnopqrstuvwxyz";
  private static final String BASE32 = LOWER + "012345";
  private static final String BASE64 = LOWER + "ABCDEFGHIJKLMNOPQRSTUVWXYZ" + DIGITS + "+/";

  private static final List<String> TXT = List.of("TXT");
  private static final List<String> ADDRESS = List.of("A");
  private static final List<String> DNSCAT_TYPES = List.of("TXT", "CNAME", "MX");

  /** The length of a dnscat2 message without data: nine bytes in hexadecimal. */
  private static final int DNSCAT_HEADER = 18;

  private final String domain;
  private final String session;
  private final int firstNumber;

  public TunnelBehaviors(String domain, Random random) {
    this.domain = domain;
    this.session = text(HEX, 4, random);
    this.firstNumber = random.nextInt(1 << 16);
  }

  /** The variants with which the detector was tuned. */
  public List<ClientBehavior> forTuning() {
    return List.of(
        below("idle: iodine, NULL", 15, List.of("NULL"), iodinePing(), 2),
        below("idle: iodine, TXT", 15, TXT, iodinePing(), 5),
        below("idle: dnscat2", 60, DNSCAT_TYPES, dnscat(0), DNSCAT_HEADER),
        below("idle: dnscat2, every 20 s", 3, DNSCAT_TYPES, dnscat(0), DNSCAT_HEADER),
        below("download: counter", 60, TXT, counter("p%d.get"), 250),
        below("download: slow counter", 6, TXT, counter("%d"), 250),
        below("download: one name", 60, TXT, _ -> "stage", 200),
        below("download: iodine", 240, List.of("NULL"), iodinePing(), 1_100),
        below("short labels: pairs", 20, ADDRESS, labels(HEX, 2, 12), 0),
        below("short labels: four letters", 20, ADDRESS, labels(BASE32, 4, 6), 0),
        below("short labels: one", 120, ADDRESS, labels(BASE32, 4, 1), 0),
        below("numeric labels: long", 20, ADDRESS, labels(DIGITS, 30, 1), 0),
        below("numeric labels: bytes", 20, ADDRESS, bytes(10), 0),
        tagged("no domain: dnscat2 idle", "dnscat", DNSCAT_TYPES, dnscat(0)),
        tagged("no domain: dnscat2 shell", "dnscat", DNSCAT_TYPES, dnscat(100)));
  }

  /** The variants that are set aside for measuring. Do not tune the detector with them. */
  public List<ClientBehavior> heldOut() {
    return List.of(
        below("idle: iodine, CNAME", 15, List.of("CNAME"), iodinePing(), 25),
        below("idle: iodine, A", 15, ADDRESS, iodinePing(), 25),
        below("idle: iodine, private type", 15, List.of("TYPE65399"), iodinePing(), 2),
        below("idle: dnscat2, AAAA", 60, List.of("AAAA"), dnscat(0), 0),
        below("idle: nonce every 30 s", 2, TXT, labels(BASE32, 10, 1), 4),
        below("download: hexadecimal counter", 30, TXT, counter("%x." + session), 180),
        below("download: letters", 40, TXT, letters(), 255),
        below("download: no answers in the log", 30, TXT, counter("c%d.dl"), 0),
        below("download: MX", 30, List.of("MX"), counter("%d.m"), 200),
        below("short labels: three letters", 15, ADDRESS, labels(LOWER, 3, 8), 0),
        below("short labels: single characters", 30, ADDRESS, labels(HEX, 1, 20), 0),
        below("short labels: two", 40, List.of("AAAA"), labels(HEX, 4, 2), 0),
        below("short labels: six characters", 30, ADDRESS, labels(BASE32, 6, 1), 0),
        below("numeric labels: groups", 15, ADDRESS, labels(DIGITS, 4, 4), 0),
        below("numeric labels: 32 bits", 30, ADDRESS, labels(DIGITS, 10, 1), 0),
        below("numeric labels: octal", 10, TXT, labels("01234567", 60, 2), 2),
        tagged("no domain: dnscat2, A", "dnscat", ADDRESS, dnscat(40)),
        tagged("no domain: another tag", "update", TXT, dnscat(10)));
  }

  private ClientBehavior below(
      String id, double perMinute, List<String> types, Function<Random, String> data, int answer) {
    return tunnel(id, perMinute, types, data.andThen(text -> text + '.' + domain), answer);
  }

  /**
   * A tunnel without a domain. In this mode, dnscat2 puts a fixed tag before the data and queries
   * its server directly.
   */
  private static ClientBehavior tagged(
      String id, String tag, List<String> types, Function<Random, String> data) {
    return tunnel(id, 60, types, data.andThen(text -> tag + '.' + text), DNSCAT_HEADER);
  }

  private static ClientBehavior tunnel(
      String id, double perMinute, List<String> types, Function<Random, String> names, int answer) {
    return new ClientBehavior(
        id,
        perMinute,
        random ->
            new DnsQuestion(
                names.apply(random), any(types, random), "NOERROR", text(BASE64, answer, random)));
  }

  /**
   * Generates iodine pings: the letter p, followed by the user ID, an acknowledgement and a counter
   * in Base32.
   */
  private Function<Random, String> iodinePing() {
    var counter = new AtomicInteger(firstNumber);
    return _ -> {
      long bits = (1L << 24 | counter.incrementAndGet() & 0xffff) << 3;
      var name = new StringBuilder("p");
      for (int shift = 30; shift >= 0; shift -= 5) {
        name.append(BASE32.charAt((int) (bits >> shift & 31)));
      }
      return name.toString();
    };
  }

  /**
   * Generates dnscat2 messages: a random packet ID, the type, the session, two sequence numbers and
   * up to {@code bytes} bytes of data.
   */
  private Function<Random, String> dnscat(int bytes) {
    return random ->
        MalwareBehaviors.inLabels(
            "%s01%s%04x%s%s"
                .formatted(
                    text(HEX, 4, random),
                    session,
                    firstNumber,
                    session,
                    text(HEX, 2 * random.nextInt(bytes + 1), random)),
            60);
  }

  private static Function<Random, String> counter(String format) {
    var counter = new AtomicInteger();
    return _ -> format.formatted(counter.getAndIncrement());
  }

  /** Generates names whose first label is a three-letter counter: aaa, baa, caa and so on. */
  private Function<Random, String> letters() {
    var counter = new AtomicInteger();
    return _ -> {
      var name = new StringBuilder();
      for (int rest = counter.getAndIncrement(); name.length() < 3; rest /= LOWER.length()) {
        name.append(LOWER.charAt(rest % LOWER.length()));
      }
      return name + ".stage." + firstNumber;
    };
  }

  private static Function<Random, String> labels(String alphabet, int length, int count) {
    return random -> MalwareBehaviors.inLabels(text(alphabet, length * count, random), length);
  }

  private static Function<Random, String> bytes(int count) {
    return random ->
        Stream.generate(() -> Integer.toString(random.nextInt(256)))
            .limit(count)
            .collect(Collectors.joining("."));
  }
}
