package io.hamstring.dns.detector;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.dns.detector.DetectorOutputWriter.Detection;
import io.hamstring.dns.format.LogLineBatch;
import io.hamstring.dns.format.LogLineBatch.MalformedBatchException;
import io.hamstring.dns.state.BoundedStore;
import io.hamstring.dns.state.StateLimit;
import io.hamstring.dns.state.StateValue;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Result;
import io.hamstring.stage.StateStore;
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
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The detector stage for DNS tunnels, which is HAMSTRING's Domainator. It judges how much encoded
 * data a client puts into names below one registered domain within five minutes.
 */
public record TunnelDetectorProcessor(
    TunnelScorer scorer,
    double threshold,
    Set<String> ignoredDomains,
    StateLimit limit,
    DetectorOutputWriter outputs)
    implements LogLineBatch.StatefulProcessor {

  private static final int DEFAULT_WINDOWS = 1_000;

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

  /** How many batches fill a store that cannot be restored. */
  static final int LOOK_BACK = 256;

  /** The limit for {@code maxWindows} pairs of client and domain, and as many domains. */
  public static StateLimit limit(ConfigSection config) {
    int windows = config.integer("maxWindows", DEFAULT_WINDOWS, 1, 100_000);
    int bytes =
        Math.max(StateLimit.DEFAULT_BYTES, StateLimit.DEFAULT_BYTES / DEFAULT_WINDOWS * windows);
    return new StateLimit(2 * windows, config.bytes("maxStateBytes", bytes));
  }

  @Override
  public void process(
      InputRecord record, LogLineBatch document, StateStore store, Result.Builder result)
      throws MalformedBatchException {
    var detections = new ArrayList<Detection>();
    for (var client : document.linesByClient().entrySet()) {
      var analysis = new Analysis(client.getKey(), new BoundedStore(store, limit));
      client.getValue().forEach(analysis::add);
      analysis.changed.forEach(analysis.store::put);
      analysis.detections.values().forEach(detection -> detections.add(detection.get()));
    }
    outputs.write(record, document, detections, scorer.checksum(), result);
  }

  @Override
  public int lookBack() {
    return LOOK_BACK;
  }

  /** Analyzes the lines of one client in one batch. */
  private final class Analysis {

    private final String client;
    private final BoundedStore store;
    private final Map<String, EncodedNames> names = new HashMap<>();
    private final Map<String, DomainClients> clients = new HashMap<>();
    private final Map<String, StateValue> changed = new LinkedHashMap<>();

    /** Only the last detection of each domain is built. */
    private final Map<String, Supplier<Detection>> detections = new LinkedHashMap<>();

    Analysis(String client, BoundedStore store) {
      this.client = client;
      this.store = store;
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
      var key = "names " + client + ' ' + text;
      var known =
          names.computeIfAbsent(
              key, absent -> store.get(key, EncodedNames::read).orElseGet(EncodedNames::new));
      if (known.contains(prefix, query.time())) {
        return;
      }
      var evidence =
          outputs.detectorTopics().isEmpty()
              ? EvidenceLine.reportedFields(line, query.time())
              : EvidenceLine.allFields(line, query.time());
      var window = known.add(prefix, evidence);
      double probability = scorer.probability(window, domain, addClient(text, query.time()));
      known.setScore(probability);
      changed.put(key, known);
      if (probability > threshold) {
        detections.put(text, () -> detection(domain, window, probability));
      }
    }

    /** Returns how many clients use the domain. */
    private int addClient(String domain, long time) {
      var key = "clients " + domain;
      var known =
          clients.computeIfAbsent(
              key, absent -> store.get(key, DomainClients::read).orElseGet(DomainClients::new));
      known.add(client, time);
      changed.put(key, known);
      return known.count();
    }

    private Detection detection(RegisteredDomain domain, NameWindow window, double probability) {
      var queries = window.newest().stream().map(DnsQuery::of).toList();
      var finding =
          new Finding(
              Finding.Kind.TUNNEL,
              client,
              outputs.detector(),
              probability,
              List.of(domain.toString()),
              queries.stream().map(DnsQuery::name).toList(),
              1,
              window.count(),
              (int) (window.characters() / window.count()) + domain.toString().length() + 1,
              DnsQuery.instant(window.first()),
              DnsQuery.instant(window.last()),
              queries.stream().map(DnsQuery::uid).toList());
      return new Detection(finding, List.of(Json.list(window.newest())));
    }
  }
}
