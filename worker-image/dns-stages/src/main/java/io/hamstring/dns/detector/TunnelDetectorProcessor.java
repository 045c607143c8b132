package io.hamstring.dns.detector;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.dns.detector.DetectorOutputWriter.Detection;
import io.hamstring.dns.detector.TunnelDetectorProcessor.TunnelState.DomainClients;
import io.hamstring.dns.format.LogLineBatch;
import io.hamstring.dns.format.LogLineBatch.MalformedBatchException;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Result;
import io.hamstring.support.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The detector stage for DNS tunnels, which is HAMSTRING's Domainator. It judges how much encoded
 * data a client puts into names below one registered domain within five minutes.
 *
 * @param maxWindows for how many pairs of client and domain names are remembered per partition
 */
public record TunnelDetectorProcessor(
    TunnelScorer scorer,
    double threshold,
    Set<String> ignoredDomains,
    int maxWindows,
    DetectorOutputWriter outputs)
    implements LogLineBatch.Processor<TunnelDetectorProcessor.TunnelState> {

  /** The user's own domains, and the domains of look-up services, which a setting can replace. */
  public static Set<String> ignoredDomains(ConfigSection config) {
    var ignored = new HashSet<>(config.texts("ignoredDomains"));
    ignored.addAll(config.has("lookupDomains") ? config.texts("lookupDomains") : lookupDomains());
    return ignored.stream()
        .map(domain -> domain.toLowerCase(Locale.ROOT))
        .collect(Collectors.toSet());
  }

  /** The reviewed list of domains under which harmless software asks for encoded names. */
  public static Set<String> lookupDomains() {
    return new String(ModelResource.read(ModelResource.class, "lookup-domains.txt"), US_ASCII)
        .lines()
        .filter(line -> !line.startsWith("#") && !line.isBlank())
        .flatMap(line -> Arrays.stream(line.split(" ")))
        .collect(Collectors.toSet());
  }

  static final int LOOK_BACK = 256;

  @Override
  public TunnelState process(
      InputRecord record, LogLineBatch document, TunnelState before, Result.Builder result)
      throws MalformedBatchException {
    var state = before;
    var detections = new ArrayList<Detection>();
    for (var client : document.linesByClient().entrySet()) {
      var analysis = new Analysis(client.getKey(), state);
      client.getValue().forEach(analysis::add);
      state =
          new TunnelState(
              state.names.with(analysis.names, maxWindows),
              state.clients.with(analysis.clients, maxWindows));
      detections.addAll(analysis.detections.values());
    }
    outputs.write(record, document, detections, scorer.checksum(), result);
    return state;
  }

  @Override
  public TunnelState initialState() {
    return new TunnelState();
  }

  @Override
  public int lookBack() {
    return LOOK_BACK;
  }

  /** Analyzes the lines of one client in one batch. */
  private final class Analysis {

    private final String client;
    private final TunnelState before;
    private final Map<String, EncodedNames> names = new HashMap<>();
    private final Map<String, DomainClients> clients = new HashMap<>();
    private final Map<String, Detection> detections = new LinkedHashMap<>();

    Analysis(String client, TunnelState before) {
      this.client = client;
      this.before = before;
    }

    void add(JsonNode line) {
      var query = DnsQuery.of(line);
      var domain = RegisteredDomain.of(query.name()).orElse(null);
      if (domain == null) {
        return;
      }
      var prefix = domain.prefixOf(query.name());
      var text = domain.toString();
      if (prefix.isEmpty() || ignoredDomains.contains(text) || !scorer.counts(prefix)) {
        return;
      }
      var window = names.computeIfAbsent(client + ' ' + text, this::copy);
      if (!window.add(prefix, line, query.time())) {
        return;
      }
      var domainClients = clients.computeIfAbsent(text, this::clientsOf).with(client, query.time());
      clients.put(text, domainClients);
      double probability = scorer.probability(window, domain, domainClients.hashes().length);
      if (probability > threshold) {
        detections.put(text, detection(domain, window, probability));
      }
    }

    private EncodedNames copy(String key) {
      var known = before.names().get(key);
      return known == null ? new EncodedNames() : known.copy();
    }

    private DomainClients clientsOf(String domain) {
      var known = before.clients().get(domain);
      return known == null ? DomainClients.NONE : known;
    }

    private Detection detection(RegisteredDomain domain, EncodedNames window, double probability) {
      var queries = window.newest.stream().map(DnsQuery::of).toList();
      var finding =
          new Finding(
              Finding.Kind.TUNNEL,
              client,
              outputs.detector(),
              probability,
              List.of(domain.toString()),
              queries.stream().map(DnsQuery::name).toList(),
              1,
              window.count,
              window.characters / window.count + domain.toString().length() + 1,
              DnsQuery.instant(window.first),
              DnsQuery.instant(window.latest),
              queries.stream().map(DnsQuery::uid).toList());
      return new Detection(finding, List.of(Json.list(window.newest)));
    }
  }

  /** What the tunnel detector remembers about a partition. Immutable. */
  public record TunnelState(
      PartitionState<EncodedNames> names, PartitionState<DomainClients> clients) {

    TunnelState() {
      this(new PartitionState<>(), new PartitionState<>());
    }

    /**
     * The clients that asked for encoded names below a registered domain. Immutable.
     *
     * @param hashes a hash of each client, up to {@value #MAX}
     */
    @SuppressWarnings("ArrayRecordComponent")
    public record DomainClients(int[] hashes, long latest) implements PartitionState.Entry {

      static final int MAX = 100;
      static final DomainClients NONE = new DomainClients(new int[0], 0);

      DomainClients with(String client, long time) {
        int hash = client.hashCode();
        if (hashes.length == MAX || Arrays.stream(hashes).anyMatch(each -> each == hash)) {
          return time <= latest ? this : new DomainClients(hashes, time);
        }
        var more = Arrays.copyOf(hashes, hashes.length + 1);
        more[hashes.length] = hash;
        return new DomainClients(more, Math.max(latest, time));
      }

      @Override
      public int size() {
        return 1;
      }
    }
  }

  /**
   * The names that a client asked for below one registered domain, within five minutes. Each name
   * counts once, so lines that a collector repeats have no effect.
   */
  public static final class EncodedNames implements PartitionState.Entry {

    /** The maximum number of names that are remembered, so that each counts once. */
    static final int MAX_NAMES = 500;

    /** The number of names that are remembered with their log lines, as in HAMSTRING. */
    static final int MAX_LINES = 10;

    static final long WINDOW = 300_000_000L;

    /** The log lines of the newest names, oldest first. */
    List<JsonNode> newest = new ArrayList<>();

    /** The number of characters of all distinct names, without the registered domain. */
    int characters;

    private int[] hashes = new int[8];
    private int count;
    private long first;
    private long latest;

    EncodedNames copy() {
      var copy = new EncodedNames();
      copy.newest = new ArrayList<>(newest);
      copy.hashes = hashes.clone();
      copy.count = count;
      copy.characters = characters;
      copy.first = first;
      copy.latest = latest;
      return copy;
    }

    /**
     * Adds a name. Returns whether it is a new one.
     *
     * @param prefix the part of the name before its registered domain
     */
    boolean add(String prefix, JsonNode line, long time) {
      // The time goes back if the collector repeats old lines, or if a sensor's clock was ahead.
      if (Math.abs(time - first) > WINDOW) {
        newest.clear();
        count = 0;
        characters = 0;
        first = time;
        latest = time;
      }
      if (time < first) {
        return false;
      }
      latest = Math.max(latest, time);
      int hash = prefix.hashCode();
      for (int i = 0; i < Math.min(count, MAX_NAMES); i++) {
        if (hashes[i] == hash) {
          return false;
        }
      }
      if (count == hashes.length && count < MAX_NAMES) {
        hashes = Arrays.copyOf(hashes, Math.min(MAX_NAMES, 2 * count));
      }
      hashes[count % MAX_NAMES] = hash;
      count++;
      characters += prefix.length();
      if (newest.size() == MAX_LINES) {
        newest.remove(0);
      }
      newest.add(line);
      return true;
    }

    @Override
    public long latest() {
      return latest;
    }

    @Override
    public int size() {
      return 1;
    }
  }
}
