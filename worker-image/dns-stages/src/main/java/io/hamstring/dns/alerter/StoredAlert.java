package io.hamstring.dns.alerter;

import io.hamstring.dns.alerter.AlerterProcessor.OngoingAlert;
import io.hamstring.dns.detector.Finding;
import io.hamstring.dns.state.Deadlines;
import io.hamstring.dns.state.QuietTimer;
import io.hamstring.dns.state.StateValue;
import io.hamstring.dns.state.ValueReader;
import io.hamstring.dns.state.ValueWriter;
import io.hamstring.support.Timestamps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An ongoing alert in the state store, with the totals of all its findings. A finding is one report
 * of suspicious queries from a detector.
 *
 * @param unwritten the latest finding, if no alert update has reported it yet
 * @param retention the quiet period: how long the alert stays ongoing without a new finding
 */
record StoredAlert(
    OngoingAlert alert,
    Totals totals,
    QuietTimer timer,
    Optional<Finding> unwritten,
    Duration retention)
    implements StateValue {

  /** The maximum number of names listed in an alert. */
  private static final int MAX_NAMES = 10;

  /**
   * The maximum size of a finding that is kept in the state store for a later alert update. A
   * larger finding is reported immediately, because storing it would approach Kafka's size limit
   * for a changelog record.
   */
  private static final int MAX_STORED_CHARACTERS = 200_000;

  /**
   * The totals across all findings of an alert.
   *
   * @param distinct the number of distinct queried names, counted by the hashes in the findings
   * @param largest the highest number of names in a single finding. Detectors of earlier releases
   *     send no hashes, so this number serves as a lower bound for the total.
   * @param recent the most recent name hashes, kept so that each name is counted once
   * @param domains the domains of the alert's tunnel findings
   */
  record Totals(int distinct, int largest, List<Integer> recent, List<String> domains) {

    static final Totals NONE = new Totals(0, 0, List.of(), List.of());

    /**
     * The maximum number of hashes in {@code recent}. It exceeds the number of lines in a
     * collector's default batch, including the lines that the collector repeats from earlier
     * batches.
     */
    private static final int MAX_RECENT = 4_096;

    private static final int MAX_DOMAIN = 1_020;

    static Totals read(ValueReader in) {
      return new Totals(
          in.getInt(),
          in.getInt(),
          in.getList(ValueReader::getInt),
          in.getList(ValueReader::getText));
    }

    void writeTo(ValueWriter out) {
      out.putInt(distinct).putInt(largest).putList(recent, (hash, to) -> to.putInt(hash));
      out.putTexts(domains);
    }

    Totals plus(Finding finding) {
      var hashes = new LinkedHashSet<>(recent);
      hashes.addAll(finding.unlisted());
      hashes.addAll(finding.listedHashes());
      var all = new ArrayList<>(hashes);
      return new Totals(
          distinct + all.size() - recent.size(),
          Math.max(largest, finding.nameCount()),
          all.subList(Math.max(0, all.size() - MAX_RECENT), all.size()),
          finding.kind() == Finding.Kind.TUNNEL ? withDomainsOf(finding) : List.of());
    }

    private List<String> withDomainsOf(Finding finding) {
      return Stream.concat(finding.domains().stream(), domains.stream())
          .filter(domain -> domain.length() <= MAX_DOMAIN)
          .distinct()
          .limit(Finding.MAX_TEXTS)
          .toList();
    }

    int names() {
      return Math.max(distinct, largest);
    }
  }

  static StoredAlert start(Finding finding, Duration quietPeriod) {
    var totals = Totals.NONE.plus(finding);
    var timer = QuietTimer.startedAt(Timestamps.of(finding.lastQuery()));
    return new StoredAlert(
        OngoingAlert.start(finding, totals.names()), totals, timer, Optional.empty(), quietPeriod);
  }

  /**
   * Reads a stored alert. Earlier releases wrote only the leading fields, and ignore the rest when
   * reading.
   */
  static StoredAlert read(ValueReader in, Duration quietPeriod) {
    var alert =
        new OngoingAlert(
            in.getText(),
            in.getInstant(),
            in.getInstant(),
            OngoingAlert.Severity.valueOf(in.getText()),
            in.getInstant(),
            in.getInt());
    if (!in.hasMore()) {
      var timer = QuietTimer.startedAt(Timestamps.of(alert.lastQuery()));
      return new StoredAlert(alert, Totals.NONE, timer, Optional.empty(), quietPeriod);
    }
    return new StoredAlert(
        alert,
        Totals.read(in),
        QuietTimer.read(in),
        in.getFlag() ? Optional.of(Finding.read(in)) : Optional.empty(),
        quietPeriod);
  }

  @Override
  public void writeTo(ValueWriter out) {
    out.putText(alert.id()).putInstant(alert.firstQuery()).putInstant(alert.lastQuery());
    out.putText(alert.severity().name()).putInstant(alert.writtenAt()).putInt(alert.updates());
    totals.writeTo(out);
    timer.writeTo(out);
    out.putFlag(unwritten.isPresent());
    unwritten.ifPresent(finding -> finding.writeTo(out));
  }

  /**
   * Returns a copy that includes another finding. If the finding changes the alert, it is kept in
   * {@code unwritten} until the next alert update.
   */
  StoredAlert plus(Finding finding) {
    var more = totals.plus(finding);
    var longer = alert.with(finding, retention);
    boolean hasUnwrittenChange =
        unwritten.isPresent() || more.names() > totals.names() || !longer.equals(alert);
    return new StoredAlert(
        longer,
        more,
        timer.restartedAt(Timestamps.of(finding.lastQuery()), retention),
        hasUnwrittenChange
            ? Optional.of(finding.shortened(MAX_NAMES, Finding.MAX_TEXTS))
            : Optional.empty(),
        retention);
  }

  boolean mustBeWritten(Duration updateInterval) {
    return unwritten.isPresent()
        && (alert.mustBeWritten(totals.names(), updateInterval) || isTooLarge(unwritten.get()));
  }

  private static boolean isTooLarge(Finding finding) {
    return Stream.of(
                finding.domains(),
                finding.names(),
                finding.uids(),
                List.of(finding.client(), finding.detector()))
            .flatMap(List::stream)
            .mapToLong(String::length)
            .sum()
        > MAX_STORED_CHARACTERS;
  }

  /** Returns the state after an alert update has been written, in which no finding is pending. */
  StoredAlert updated() {
    return new StoredAlert(
        alert.updated(totals.names()), totals, timer, Optional.empty(), retention);
  }

  StoredAlert firedAt(long time) {
    return new StoredAlert(alert, totals, timer.firedAt(time), unwritten, retention);
  }

  /**
   * The log time at which the {@code unwritten} finding must be reported; {@link Deadlines#NEVER}
   * if there is no such finding.
   */
  long deadline() {
    return unwritten.isPresent() ? timer.deadline(retention) : Deadlines.NEVER;
  }

  /**
   * Returns a copy of {@code latest} with the name count, domains and time span of the whole alert.
   */
  Finding summary(Finding latest) {
    var domains = totals.domains.isEmpty() ? latest.domains() : totals.domains;
    return latest.withTotals(domains, totals.names(), alert.firstQuery(), alert.lastQuery());
  }

  @Override
  public long latest() {
    return Timestamps.of(alert.lastQuery());
  }

  @Override
  public double priority() {
    return unwritten.isPresent() ? 1 : 0;
  }
}
