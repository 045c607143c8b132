package io.hamstring.dns.detector;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.hamstring.dns.format.DnsFields;
import io.hamstring.dns.format.LogLineBatch;
import io.hamstring.dns.format.OutputLimits;
import io.hamstring.dns.format.WellFormedJson;
import io.hamstring.dns.state.BoundedStore;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.Result;
import io.hamstring.support.Json;
import io.hamstring.support.Timestamps;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Writes a detector's findings to the topics of alerters and of other detectors. Large results are
 * split into several records.
 *
 * @param limits the limits of one output record; {@code maxEvents} counts findings
 * @param alertTopics receive an alert in HAMSTRING's format for each batch with findings
 * @param detectorTopics receive the findings as a batch
 * @param endTopics receive the last finding about a client again when no more follow
 */
public record DetectorOutputWriter(
    String detector,
    OutputLimits limits,
    List<String> alertTopics,
    List<String> detectorTopics,
    List<String> endTopics) {

  private static final int MAX_DOMAINS = 50;
  private static final int MAX_IDS = 100;

  /**
   * @param items what the next detector reads: log lines as objects, or windows of log lines as
   *     lists; each becomes a warning in the alert
   */
  public record Detection(Finding finding, List<JsonNode> items) {}

  /** Remembers the detections, and returns the findings that have ended at this log time. */
  List<Finding> ended(
      BoundedStore store, List<Detection> detections, long now, Duration allowedLateness) {
    if (endTopics.isEmpty()) {
      return List.of();
    }
    var findings = detections.stream().map(Detection::finding).toList();
    var period = allowedLateness.plus(EvidenceClock.WINDOW, ChronoUnit.MICROS);
    return OpenFinding.ended(store, findings, now, period);
  }

  /**
   * @param checksum the SHA-256 of the detector's model
   */
  void write(
      InputRecord record,
      LogLineBatch document,
      List<Detection> detections,
      List<Finding> ended,
      String checksum,
      Result.Builder result) {
    if (detections.isEmpty() && ended.isEmpty()) {
      result.withoutOutput(record, RecordOutcome.FILTERED, "below threshold");
    }
    for (var detection : detections) {
      var finding = detection.finding();
      var key = finding.client().getBytes(UTF_8);
      if (!alertTopics.isEmpty()) {
        var warnings =
            detection.items().stream().map(item -> warning(item, finding, checksum)).toList();
        for (var part : split(warnings)) {
          var alert = alert(record, document, finding, part, finding.toJson());
          alertTopics.forEach(topic -> result.output(topic, key, alert, record));
        }
      }
      if (!detectorTopics.isEmpty()) {
        for (var part : split(detection.items())) {
          var value = document.encodedWith(document.rowId(), part);
          detectorTopics.forEach(topic -> result.output(topic, key, value, record));
        }
      }
    }
    for (var finding : ended) {
      // Readers that do not know the mark must get a complete alert.
      var lines =
          finding.names().stream().<JsonNode>map(name -> Json.object().put(DnsFields.NAME, name));
      var warnings = List.of(warning(Json.list(lines.toList()), finding, checksum));
      var alert =
          alert(record, document, finding, warnings, finding.toJson().put(Finding.ENDED, true));
      endTopics.forEach(
          topic -> result.output(topic, finding.client().getBytes(UTF_8), alert, record));
    }
  }

  private List<List<JsonNode>> split(List<JsonNode> items) {
    return limits.split(items, item -> Json.bytes(item).length);
  }

  private static JsonNode warning(JsonNode item, Finding finding, String checksum) {
    var lines = LogLineBatch.lines(item);
    var warning =
        Json.object()
            .put("probability", rounded(finding.score()))
            .put("name", finding.detector())
            .put("sha256", checksum)
            .put("request_count", lines.size());
    addTexts(lines, "domain_name", MAX_DOMAINS, warning.putArray("domain_names"));
    addTexts(lines, "logline_id", MAX_IDS, warning.putArray("logline_ids"));
    addTexts(lines, "server_message_id", MAX_IDS, warning.putArray("server_message_ids"));
    return warning;
  }

  private static void addTexts(List<JsonNode> lines, String field, int most, ArrayNode list) {
    lines.stream()
        .flatMap(line -> Json.text(line, field).stream())
        .distinct()
        .limit(most)
        .forEach(list::add);
  }

  private static byte[] alert(
      InputRecord record,
      LogLineBatch document,
      Finding finding,
      List<JsonNode> warnings,
      JsonNode findingJson) {
    var alert = Json.object().put("overall_score", rounded(finding.score()));
    alert.putArray("result").addAll(warnings);
    return WellFormedJson.of(
        alert
            .put("src_ip", finding.client())
            .put("alert_timestamp", Timestamps.textOfMillis(record.timestamp()))
            .put("suspicious_batch_id", document.batchId())
            .put("detector_name", finding.detector())
            .set(Finding.FIELD, findingJson));
  }

  /** Rounds to six digits, which every Java version writes in the same way. */
  static double rounded(double probability) {
    return Math.round(probability * 1e6) / 1e6;
  }
}
