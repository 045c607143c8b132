package io.hamstring.dns.alerter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.dns.detector.Finding;
import io.hamstring.dns.detector.PartitionState;
import io.hamstring.dns.format.DeterministicId;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.Json;
import io.hamstring.support.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The alerter stage: turns the findings of detectors into one alert for each client and detector.
 * While the behavior goes on, it writes the alert again from time to time, under the same id.
 * Alerts that other programs wrote are forwarded unchanged.
 */
public record AlerterProcessor(AlerterSettings settings, List<String> topics)
    implements StageProcessor<PartitionState<AlerterProcessor.OngoingAlert>> {

  /** The header with the alert's id, a UUID as text. */
  public static final String ID_HEADER = "hamstring-alert-id";

  /**
   * How many records rebuild the state of a partition. A client that is infected causes a finding
   * every few seconds, so this is usually more than the last ten minutes.
   */
  static final int LOOK_BACK = 1_000;

  @Override
  public boolean isNonBlocking() {
    return true;
  }

  @Override
  public Result<PartitionState<OngoingAlert>> process(
      Batch batch, PartitionState<OngoingAlert> before) {
    var result = new Result.Builder();
    var updated = new HashMap<String, OngoingAlert>();
    for (var record : batch.records()) {
      var alert = record.value() == null ? null : Json.line(record.value()).orElse(null);
      if (alert == null) {
        result.reject(record, "not an alert: the record's value is not a JSON object");
        continue;
      }
      var finding =
          settings.format() == AlertFormat.HAMSTRING ? null : Finding.of(alert).orElse(null);
      if (finding == null) {
        write(record, record.value(), DeterministicId.of(record.id(), "alert"), result);
      } else {
        write(record, finding, before, updated, result);
      }
    }
    return result.build(before.with(updated, settings.maxOngoingAlerts()));
  }

  private void write(
      InputRecord record,
      Finding all,
      PartitionState<OngoingAlert> before,
      Map<String, OngoingAlert> updated,
      Result.Builder result) {
    var finding = settings.allowList().withoutAllowed(all).orElse(null);
    if (finding == null) {
      result.withoutOutput(record, RecordOutcome.FILTERED, "on the allow-list");
      return;
    }
    var key = finding.client() + ' ' + finding.detector();
    var known = updated.getOrDefault(key, before.get(key));
    boolean isNew = known == null || known.isOver(finding, settings.quietPeriod());
    boolean isWritten = isNew || known.mustBeWritten(finding, settings.updateInterval());
    var alert =
        isNew
            ? OngoingAlert.start(DeterministicId.of(record.id(), "alert"), finding)
            : known.with(finding, isWritten);
    updated.put(key, alert);
    if (!isWritten) {
      result.withoutOutput(record, RecordOutcome.FILTERED, "part of an ongoing alert");
      return;
    }
    var summary = AlertFormat.simple(finding, alert);
    write(record, Json.bytes(settings.format().of(summary)), alert.id(), result);
  }

  private void write(InputRecord record, byte[] alert, String id, Result.Builder result) {
    var headers = List.of(new RecordHeader(ID_HEADER, id.getBytes(UTF_8)));
    topics.forEach(topic -> result.output(topic, record.key(), alert, headers, record));
  }

  @Override
  public PartitionState<OngoingAlert> initialState() {
    return new PartitionState<>();
  }

  @Override
  public int lookBack() {
    return settings.format() == AlertFormat.HAMSTRING ? 0 : LOOK_BACK;
  }

  /**
   * An alert that may still go on. All times are those of the queries, so a backlog gives the same
   * alerts as live traffic.
   *
   * @param id the same for all its updates
   * @param firstQuery of the whole alert
   * @param lastQuery of the latest finding
   * @param severity when it was last written
   * @param writtenAt the last query when it was last written
   * @param updates how often it was written again
   */
  public record OngoingAlert(
      String id,
      Instant firstQuery,
      Instant lastQuery,
      Severity severity,
      Instant writtenAt,
      int updates)
      implements PartitionState.Entry {

    private static final int MANY_NAMES = 20;

    /** How urgent an alert is. */
    enum Severity {
      /** The client has asked for a few suspicious names. */
      MEDIUM,
      /** The client has asked for many suspicious names. */
      HIGH
    }

    private static Severity severity(Finding finding) {
      return finding.nameCount() >= MANY_NAMES ? Severity.HIGH : Severity.MEDIUM;
    }

    static OngoingAlert start(String id, Finding finding) {
      var last = finding.lastQuery();
      return new OngoingAlert(id, finding.firstQuery(), last, severity(finding), last, 0);
    }

    boolean isOver(Finding next, Duration quietPeriod) {
      return Duration.between(lastQuery, next.firstQuery()).compareTo(quietPeriod) > 0;
    }

    boolean mustBeWritten(Finding next, Duration updateInterval) {
      // The absolute value, because a sensor's clock can be set back.
      var elapsed = Duration.between(writtenAt, next.lastQuery()).abs();
      return elapsed.compareTo(updateInterval) >= 0 || severity(next).compareTo(severity) > 0;
    }

    OngoingAlert with(Finding next, boolean isWritten) {
      var last = next.lastQuery();
      return isWritten
          ? new OngoingAlert(id, firstQuery, last, severity(next), last, updates + 1)
          : new OngoingAlert(id, firstQuery, last, severity, writtenAt, updates);
    }

    @Override
    public int size() {
      return 1;
    }

    @Override
    public long latest() {
      return Timestamps.of(lastQuery);
    }
  }
}
