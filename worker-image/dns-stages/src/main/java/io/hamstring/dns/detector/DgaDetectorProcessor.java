package io.hamstring.dns.detector;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.dns.detector.DetectorOutputWriter.Detection;
import io.hamstring.dns.format.LogLineBatch;
import io.hamstring.dns.format.LogLineBatch.MalformedBatchException;
import io.hamstring.dns.state.BoundedStore;
import io.hamstring.dns.state.StateLimit;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Result;
import io.hamstring.stage.StateStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The detector stage for generated domain names (DGA). It judges each client by the domains that it
 * asked for in the last five minutes and that do not exist.
 *
 * @param sites knows real sites, which do not count when they cannot be reached
 */
public record DgaDetectorProcessor(
    NameScorer scorer,
    NameModel sites,
    double threshold,
    StateLimit limit,
    DetectorOutputWriter outputs)
    implements LogLineBatch.StatefulProcessor {

  /** How many batches fill a store that cannot be restored. */
  static final int LOOK_BACK = 1_000;

  @Override
  public void process(
      InputRecord record, LogLineBatch document, StateStore store, Result.Builder result)
      throws MalformedBatchException {
    var clients = new BoundedStore(store, limit);
    var detections = new ArrayList<Detection>();
    for (var client : document.linesByClient().entrySet()) {
      var key = "missing " + client.getKey();
      var known = clients.get(key, MissingDomains::read);
      var domains = known.orElseGet(MissingDomains::new);
      double probability = 0;
      var suspicious = domains;
      for (var line : client.getValue()) {
        double latest = domains.add(DnsQuery.of(line), scorer, sites);
        probability = Math.max(probability, latest);
        if (latest > threshold) {
          suspicious = domains.copy();
        }
      }
      if (!domains.domains().isEmpty()) {
        clients.put(key, domains);
      } else if (known.isPresent()) {
        clients.delete(key);
      }
      if (probability > threshold) {
        // A batch can cover more than the five minutes after which domains are forgotten.
        var reported = domains.probability() > threshold ? domains : suspicious;
        detections.add(detection(client, reported, probability));
      }
    }
    outputs.write(record, document, detections, scorer.checksum(), result);
  }

  private Detection detection(
      Map.Entry<String, List<JsonNode>> client, MissingDomains missing, double probability) {
    var domains = new ArrayList<>(missing.domains());
    domains.sort(Comparator.comparingDouble(MissingDomains.Domain::logOdds).reversed());
    var finding =
        new Finding(
            Finding.Kind.GENERATED_DOMAINS,
            client.getKey(),
            outputs.detector(),
            DetectorOutputWriter.rounded(probability),
            domains.stream().map(domain -> domain.domain().toString()).toList(),
            domains.stream().map(MissingDomains.Domain::name).toList(),
            domains.size(),
            domains.size(),
            (int) domains.stream().mapToInt(domain -> domain.name().length()).average().orElse(0),
            DnsQuery.instant(
                domains.stream().mapToLong(MissingDomains.Domain::first).min().orElse(0)),
            DnsQuery.instant(
                domains.stream().mapToLong(MissingDomains.Domain::last).max().orElse(0)),
            domains.stream().map(MissingDomains.Domain::uid).toList());
    return new Detection(
        finding, client.getValue().stream().filter(line -> isAmong(domains, line)).toList());
  }

  private static boolean isAmong(List<MissingDomains.Domain> domains, JsonNode line) {
    return RegisteredDomain.of(DnsQuery.of(line).name())
        .filter(domain -> domains.stream().anyMatch(each -> each.domain().equals(domain)))
        .isPresent();
  }

  @Override
  public int lookBack() {
    return LOOK_BACK;
  }
}
