package io.hamstring.dns.detector;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.dns.detector.DetectorOutputWriter.Detection;
import io.hamstring.dns.format.LogLineBatch;
import io.hamstring.dns.format.LogLineBatch.MalformedBatchException;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Result;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The detector stage for generated domain names (DGA). It judges each client by the domains that it
 * asked for in the last five minutes and that do not exist.
 *
 * @param sites knows real sites, which do not count when they cannot be reached
 */
public record DgaDetectorProcessor(
    NameScorer scorer, NameModel sites, double threshold, DetectorOutputWriter outputs)
    implements LogLineBatch.Processor<PartitionState<MissingDomains>> {

  /** How many batches rebuild the state of a partition. */
  static final int LOOK_BACK = 1_000;

  /** How much memory the state of a partition may use, in bytes. */
  static final int MAX_STATE = 8 << 20;

  @Override
  public PartitionState<MissingDomains> process(
      InputRecord record,
      LogLineBatch document,
      PartitionState<MissingDomains> state,
      Result.Builder result)
      throws MalformedBatchException {
    var updated = new HashMap<String, MissingDomains>();
    var detections = new ArrayList<Detection>();
    for (var client : document.linesByClient().entrySet()) {
      var known = state.get(client.getKey());
      var domains = known == null ? new MissingDomains() : known.copy();
      double probability = 0;
      var suspicious = domains;
      for (var line : client.getValue()) {
        double latest = domains.add(DnsQuery.of(line), scorer, sites);
        probability = Math.max(probability, latest);
        if (latest > threshold) {
          suspicious = domains.copy();
        }
      }
      if (known != null || !domains.domains().isEmpty()) {
        updated.put(client.getKey(), domains);
      }
      if (probability > threshold) {
        // A batch can cover more than the five minutes after which domains are forgotten.
        var reported = domains.probability() > threshold ? domains : suspicious;
        detections.add(detection(client, reported, probability));
      }
    }
    outputs.write(record, document, detections, scorer.checksum(), result);
    return state.with(updated, MAX_STATE);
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
  public PartitionState<MissingDomains> initialState() {
    return new PartitionState<>();
  }

  @Override
  public int lookBack() {
    return LOOK_BACK;
  }
}
