package io.hamstring.dns.detector;

import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.dns.detector.DetectorOutputWriter.Detection;
import io.hamstring.dns.format.LogLineBatch;
import io.hamstring.dns.format.LogLineBatch.MalformedBatchException;
import io.hamstring.dns.state.BoundedStore;
import io.hamstring.dns.state.StateLimit;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Result;
import io.hamstring.stage.StateStore;
import io.hamstring.support.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The detector stage for DNS tunnels, which is HAMSTRING's Domainator. It judges how much data a
 * client can exchange through its queries below one domain.
 */
public record TunnelDetectorProcessor(
    TunnelScorer scorer, DetectorSettings settings, DetectorOutputWriter outputs)
    implements LogLineBatch.StatefulProcessor {

  /** How many batches fill a store that cannot be restored. */
  static final int LOOK_BACK = 256;

  /** The setting {@code maxWindows} reserves this much memory for each window. */
  private static final int BYTES_PER_WINDOW = StateLimit.DEFAULT_BYTES / 1_000;

  /** Below this share of the threshold, a value is stored without its log lines. */
  private static final double SHARE_FOR_LINES = 0.2;

  /** The limit in bytes, and with {@code maxWindows} for that many windows and as many domains. */
  public static StateLimit limit(ConfigSection config) {
    if (!config.has("maxWindows")) {
      return StateLimit.ofBytes(config);
    }
    int windows = config.integer("maxWindows", 1, 1, 100_000);
    int bytes = Math.max(StateLimit.DEFAULT_BYTES, BYTES_PER_WINDOW * windows);
    return new StateLimit(2 * windows, config.bytes("maxStateBytes", bytes));
  }

  @Override
  public void process(
      InputRecord record, LogLineBatch document, StateStore store, Result.Builder result)
      throws MalformedBatchException {
    var bounded = new BoundedStore(store, settings.limit());
    var detections = new ArrayList<Detection>();
    long now = Long.MIN_VALUE;
    for (var client : document.linesByClient().entrySet()) {
      var byDomain = new LinkedHashMap<String, Analysis>();
      for (var line : client.getValue()) {
        var query = DnsQuery.of(line);
        add(client.getKey(), query, byDomain, bounded);
        now = Math.max(now, query.time());
      }
      for (var analysis : byDomain.values()) {
        analysis.save();
        detections.addAll(analysis.findings.detections());
      }
    }
    var ended = outputs.ended(bounded, detections, now, settings.allowedLateness());
    outputs.write(record, document, detections, ended, scorer.checksum(), result);
  }

  private void add(
      String client, DnsQuery query, Map<String, Analysis> byDomain, BoundedStore store) {
    var name = QueriedName.of(query.name()).orElse(null);
    if (name == null) {
      return;
    }
    var weight = scorer.weigh(name, query, settings.lookupDomains());
    boolean isResponseWithoutData =
        query.response() != DnsQuery.Response.UNKNOWN
            && QueryWeigher.hasWeightedType(query)
            && weight.filter(QueryWeight::polls).isEmpty();
    if (weight.isEmpty() && !isResponseWithoutData || settings.ignores(name.text())) {
      return;
    }
    var analysis =
        byDomain.computeIfAbsent(name.domain(), domain -> new Analysis(client, domain, store));
    if (isResponseWithoutData) {
      analysis.lighten(name, query, weight.map(QueryWeight::weight).orElse(0));
    }
    weight.ifPresent(each -> analysis.add(name, each, query));
  }

  @Override
  public int lookBack() {
    return LOOK_BACK;
  }

  /** Analyzes the suspicious lines of one client and one domain in one batch. */
  private final class Analysis {

    private final String client;
    private final String domain;
    private final BoundedStore store;
    private final EncodedNames names;
    private final DomainClients clients;
    private final PendingFindings findings = new PendingFindings();
    private boolean changed;

    Analysis(String client, String domain, BoundedStore store) {
      this.client = client;
      this.domain = domain;
      this.store = store;
      this.names =
          store
              .get(namesKey(), in -> EncodedNames.read(in, settings.allowedLateness()))
              .orElseGet(() -> new EncodedNames(settings.allowedLateness()));
      this.clients = store.get(clientsKey(), DomainClients::read).orElseGet(DomainClients::new);
    }

    private String namesKey() {
      return "names " + client + ' ' + domain;
    }

    private String clientsKey() {
      return "clients " + domain;
    }

    void add(QueriedName name, QueryWeight weight, DnsQuery query) {
      var line = EvidenceLine.of(query, !outputs.detectorTopics().isEmpty());
      var window = names.add(name, weight, line).orElse(null);
      if (window == null) {
        return;
      }
      changed = true;
      clients.add(client, query.time());
      double probability = scorer.probability(window, domain, clients.count());
      names.setScore(probability);
      if (probability > settings.threshold()) {
        findings.add(
            window.first(),
            window.last(),
            probability,
            window.report(),
            () -> detection(window, probability));
      }
    }

    void lighten(QueriedName name, DnsQuery response, int weight) {
      changed |= names.lighten(name, response, weight);
    }

    void save() {
      if (!changed) {
        return;
      }
      store.countLate(names.lateQueries());
      names.forgetOutdated();
      if (!scorer.readsLines() && names.priority() < SHARE_FOR_LINES * settings.threshold()) {
        names.forgetLines();
      }
      store.put(clientsKey(), clients);
      store.put(namesKey(), names);
    }

    private Detection detection(NameWindow window, double probability) {
      var lines = window.newest();
      var queries = lines.stream().map(DnsQuery::of).toList();
      var finding =
          new Finding(
              Finding.Kind.TUNNEL,
              client,
              outputs.detector(),
              probability,
              List.of(domain),
              queries.stream().map(DnsQuery::name).toList(),
              1,
              window.count(),
              window.meanLength() + domain.length() + 1,
              DnsQuery.instant(window.first()),
              DnsQuery.instant(window.last()),
              queries.stream().map(DnsQuery::uid).toList(),
              List.of());
      return new Detection(finding, List.of(Json.list(lines)));
    }
  }
}
