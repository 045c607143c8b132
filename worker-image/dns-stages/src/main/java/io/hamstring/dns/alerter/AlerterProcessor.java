package io.hamstring.dns.alerter;

import io.hamstring.dns.detector.Finding;
import io.hamstring.dns.format.DeterministicId;
import io.hamstring.dns.state.BoundedStore;
import io.hamstring.dns.state.StateLimit;
import io.hamstring.dns.state.StateValue;
import io.hamstring.dns.state.ValueReader;
import io.hamstring.dns.state.ValueWriter;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulStageProcessor;
import io.hamstring.support.Json;
import io.hamstring.support.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The alerter stage: turns the findings of detectors into one alert for each client and detector.
 * While the behavior goes on, it writes the alert again from time to time, under the same id.
 * Alerts that other programs wrote are forwarded unchanged.
 */
public record AlerterProcessor(AlerterSettings settings, AlertForwardingProcessor forwarder)
    implements StatefulStageProcessor {

  /** The header with the alert's id, a UUID as text. */
  public static final String ID_HEADER = "hamstring-alert-id";

  /**
   * How many records fill a store that cannot be restored. A client that is infected causes a
   * finding every few seconds, so this is usually more than the last ten minutes.
   */
  static final int LOOK_BACK = 1_000;

  public static StageProcessor<?> of(AlerterSettings settings, List<String> topics) {
    var forwarder = new AlertForwardingProcessor(topics);
    return settings.format() == AlertFormat.HAMSTRING
        ? forwarder
        : new AlerterProcessor(settings, forwarder);
  }

  @Override
  public boolean isNonBlocking() {
    return true;
  }

  @Override
  public Result<Void> process(Batch batch, StateStore store) {
    var result = new Result.Builder();
    var ongoing = new BoundedStore(store, StateLimit.ofEntries(settings.maxOngoingAlerts()));
    for (var record : batch.records()) {
      AlertForwardingProcessor.parse(record)
          .flatMap(Finding::of)
          .ifPresentOrElse(
              finding -> write(record, finding, ongoing, result),
              () -> forwarder.forward(record, result));
    }
    return result.build();
  }

  private void write(InputRecord record, Finding all, BoundedStore ongoing, Result.Builder result) {
    var finding = settings.allowList().withoutAllowed(all).orElse(null);
    if (finding == null) {
      result.withoutOutput(record, RecordOutcome.FILTERED, "on the allow-list");
      return;
    }
    var key = "alert " + finding.client() + ' ' + finding.detector();
    var known = ongoing.get(key, StoredAlert::read).orElse(null);
    boolean isNew = known == null || known.isOver(finding, settings.quietPeriod());
    boolean isWritten = isNew || known.mustBeWritten(finding, settings.updateInterval());
    var alert = isNew ? OngoingAlert.start(finding) : known.with(finding, isWritten);
    ongoing.put(key, new StoredAlert(alert, settings.quietPeriod()));
    if (!isWritten) {
      result.withoutOutput(record, RecordOutcome.FILTERED, "part of an ongoing alert");
      return;
    }
    var summary = AlertFormat.simple(finding, alert);
    forwarder.write(record, Json.bytes(settings.format().of(summary)), alert.id(), result);
  }

  @Override
  public int lookBack() {
    return LOOK_BACK;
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
      int updates) {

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

    /** The id names the incident, so it does not depend on the offset of a record. */
    static OngoingAlert start(Finding finding) {
      var incident = finding.client() + ' ' + finding.detector() + ' ' + finding.firstQuery();
      var id = DeterministicId.of(incident, "alert");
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
  }

  /** An ongoing alert in the state store. Its retention is the quiet period. */
  private record StoredAlert(OngoingAlert alert, Duration retention) implements StateValue {

    static OngoingAlert read(ValueReader in) {
      return new OngoingAlert(
          in.getText(),
          in.getInstant(),
          in.getInstant(),
          OngoingAlert.Severity.valueOf(in.getText()),
          in.getInstant(),
          in.getInt());
    }

    @Override
    public void writeTo(ValueWriter out) {
      out.putText(alert.id).putInstant(alert.firstQuery).putInstant(alert.lastQuery);
      out.putText(alert.severity.name()).putInstant(alert.writtenAt).putInt(alert.updates);
    }

    @Override
    public long latest() {
      return Timestamps.of(alert.lastQuery);
    }
  }
}
