package io.hamstring.dns.detector;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.dns.detector.DetectorOutputWriter.Detection;
import io.hamstring.dns.detector.DnsQuery.Response;
import io.hamstring.dns.format.DnsFields;
import io.hamstring.dns.format.LogLineBatch;
import io.hamstring.dns.format.LogLineBatch.MalformedBatchException;
import io.hamstring.dns.format.UnknownValue;
import io.hamstring.dns.state.BoundedStore;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.Result;
import io.hamstring.stage.StateStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The detector stage for generated domain names (DGA). It judges each client by the domains that it
 * asked for within five minutes and that do not exist.
 */
public final class DgaDetectorProcessor implements LogLineBatch.StatefulProcessor {

  /** How many batches fill a store that cannot be restored. */
  static final int LOOK_BACK = 1_000;

  /** A batch counts as invalid if at least one in this many lines has an unknown value. */
  private static final int LINES_PER_UNKNOWN_VALUE = 20;

  private static final Logger LOG = LoggerFactory.getLogger(DgaDetectorProcessor.class);

  private final NameScorer scorer;
  private final NameModel sites;
  private final DetectorSettings settings;
  private final DetectorOutputWriter outputs;
  private final MissingResponsesWarning warning = new MissingResponsesWarning(LOG::warn);

  /**
   * @param sites knows real sites, which do not count when they cannot be reached
   */
  public DgaDetectorProcessor(
      NameScorer scorer, NameModel sites, DetectorSettings settings, DetectorOutputWriter outputs) {
    this.scorer = scorer;
    this.sites = sites;
    this.settings = settings;
    this.outputs = outputs;
  }

  @Override
  public void process(
      InputRecord record, LogLineBatch document, StateStore store, Result.Builder result)
      throws MalformedBatchException {
    var bounded = new BoundedStore(store, settings.limit());
    var detections = new ArrayList<Detection>();
    long now = Long.MIN_VALUE;
    for (var client : document.linesByClient().entrySet()) {
      var analysis = new Analysis(client.getKey(), bounded);
      for (var line : client.getValue()) {
        var query = DnsQuery.of(line);
        warning.add(query.response());
        analysis.add(query);
        now = Math.max(now, query.time());
      }
      analysis.save();
      detections.addAll(analysis.findings.detections());
    }
    var ended = outputs.ended(bounded, detections, now, settings.allowedLateness());
    var unknown =
        detections.isEmpty() && ended.isEmpty()
            ? frequentUnknownValue(document)
            : Optional.<UnknownValue>empty();
    if (unknown.isPresent()) {
      result.withoutOutput(record, RecordOutcome.INVALID, unknown.get().rule());
    } else {
      outputs.write(record, document, detections, ended, scorer.checksum(), result);
    }
  }

  /**
   * Finds out whether a batch without findings could not be judged. The collector passes such lines
   * on, because other stages can still use them.
   */
  private static Optional<UnknownValue> frequentUnknownValue(LogLineBatch document) {
    var lines = document.singleLines();
    var unknown = new ArrayList<UnknownValue>();
    lines.forEach(line -> UnknownValue.in(line).ifPresent(unknown::add));
    return unknown.size() * LINES_PER_UNKNOWN_VALUE >= lines.size()
        ? unknown.stream().findFirst()
        : Optional.empty();
  }

  @Override
  public int lookBack() {
    return LOOK_BACK;
  }

  private record DomainLine(RegisteredDomain domain, JsonNode line) {}

  /** Analyzes the lines of one client in one batch. */
  private final class Analysis {

    private final String client;
    private final BoundedStore store;
    private final MissingDomains missing;
    private final List<DomainLine> lines = new ArrayList<>();
    private final PendingFindings findings = new PendingFindings();

    Analysis(String client, BoundedStore store) {
      this.client = client;
      this.store = store;
      this.missing =
          store
              .get(key(), in -> MissingDomains.read(in, settings.allowedLateness()))
              .orElseGet(() -> new MissingDomains(settings.allowedLateness()));
    }

    private String key() {
      return "missing " + client;
    }

    void add(DnsQuery query) {
      boolean exists = query.response() == Response.EXISTS;
      boolean mayExist = exists || query.response() == Response.UNKNOWN;
      if (mayExist ? missing.domains().isEmpty() : !query.mayBeMissing()) {
        return;
      }
      var domain = RegisteredDomain.of(query.name()).orElse(null);
      if (domain == null) {
        return;
      }
      if (sites.isKnownSite(domain) || exists && DnsFields.hasAnswers(query.line())) {
        missing.addSite(domain, query);
      } else if (exists) {
        missing.addUnprovenSite(domain, query);
      } else if (!mayExist && !settings.ignores(query.name())) {
        lines.add(new DomainLine(domain, query.line()));
        if (missing.addMissing(domain, query, scorer)) {
          missing.windowsAt(query.time()).forEach(this::judge);
        }
      }
    }

    private void judge(MissingDomains.Window window) {
      if (window.probability() > settings.threshold()) {
        findings.add(
            window.domains().get(0).first(),
            window.end(),
            DetectorOutputWriter.rounded(window.probability()),
            missing.report(window),
            () -> detection(window));
      }
    }

    void save() {
      store.countLate(missing.lateQueries());
      if (!missing.isChanged()) {
        return;
      }
      missing.forgetOutdated();
      if (missing.domains().isEmpty()) {
        store.delete(key());
      } else {
        store.put(key(), missing);
      }
    }

    private Detection detection(MissingDomains.Window window) {
      var domains = new ArrayList<>(window.domains());
      domains.sort(Comparator.comparingDouble(MissingDomain::logOdds).reversed());
      var finding =
          new Finding(
              Finding.Kind.GENERATED_DOMAINS,
              client,
              outputs.detector(),
              DetectorOutputWriter.rounded(window.probability()),
              domains.stream().map(domain -> domain.domain().toString()).toList(),
              domains.stream().map(MissingDomain::name).toList(),
              domains.size(),
              domains.size(),
              (int) domains.stream().mapToInt(domain -> domain.name().length()).average().orElse(0),
              DnsQuery.instant(window.domains().get(0).first()),
              DnsQuery.instant(domains.stream().mapToLong(MissingDomain::last).max().orElse(0)),
              domains.stream().map(MissingDomain::uid).toList(),
              List.of());
      var among = domains.stream().map(MissingDomain::domain).collect(Collectors.toSet());
      var evidence =
          lines.stream().filter(each -> among.contains(each.domain)).map(DomainLine::line).toList();
      // A full window may have dropped the domain whose line caused the finding.
      return new Detection(finding, evidence.isEmpty() ? List.of(lines.get(0).line) : evidence);
    }
  }
}
