package io.hamstring.dns.detector;

import io.hamstring.dns.state.BoundedStore;
import io.hamstring.dns.state.Deadlines;
import io.hamstring.dns.state.QuietTimer;
import io.hamstring.dns.state.StateValue;
import io.hamstring.dns.state.ValueWriter;
import io.hamstring.support.Timestamps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The latest finding about a client, kept until the log timestamps show that the client's
 * suspicious behavior has ended. The detector tracks this for the alerter, which reads only
 * findings and so cannot see log time advance.
 *
 * @param retention the time without findings after which the behavior has ended
 */
record OpenFinding(Finding finding, QuietTimer timer, Duration retention) implements StateValue {

  private static final String PREFIX = "open ";

  /**
   * Stores each of the new {@code findings} as its client's open finding. Returns the open findings
   * whose clients have had no finding for {@code period} at the log time {@code now}.
   */
  static List<Finding> ended(
      BoundedStore store, List<Finding> findings, long now, Duration period) {
    var open =
        new Deadlines<>(
            store,
            PREFIX,
            in -> new OpenFinding(Finding.read(in), QuietTimer.read(in), period),
            (OpenFinding entry) -> entry.timer.deadline(period));
    for (var finding : findings) {
      long last = Timestamps.of(finding.lastQuery());
      var key = PREFIX + finding.client();
      var timer =
          open.get(key)
              .map(known -> known.timer.restartedAt(last, period))
              .orElseGet(() -> QuietTimer.startedAt(last));
      open.put(key, new OpenFinding(finding.shortened(1, 1), timer, period));
    }
    var ended = new ArrayList<Finding>();
    open.forEachOverdue(
        now,
        entry -> {
          ended.add(entry.finding);
          var fired = new OpenFinding(entry.finding, entry.timer.firedAt(now), period);
          open.put(PREFIX + entry.finding.client(), fired);
        });
    return ended;
  }

  @Override
  public void writeTo(ValueWriter out) {
    finding.writeTo(out);
    timer.writeTo(out);
  }

  @Override
  public long latest() {
    return timer.last() + timer.lead();
  }

  /**
   * The eviction priority. While the client's suspicious behavior continues, the finding has a
   * higher priority than any stored queries.
   */
  @Override
  public double priority() {
    return timer.isRunning() ? Double.MAX_VALUE : 0;
  }
}
