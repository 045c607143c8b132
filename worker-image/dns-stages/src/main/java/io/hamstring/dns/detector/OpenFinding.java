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
 * The latest finding about a client, kept until log time shows that no more will follow. An alerter
 * reads only findings, so it relies on the detector to tell it that log time has advanced.
 *
 * @param retention the time without findings after which the behavior has ended
 */
record OpenFinding(Finding finding, QuietTimer timer, Duration retention) implements StateValue {

  private static final String PREFIX = "open ";

  /** Remembers new findings, and returns those that have ended at the log time {@code now}. */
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

  /** An open finding is evicted after any evidence that has not led to a finding. */
  @Override
  public double priority() {
    return timer.isRunning() ? Double.MAX_VALUE : 0;
  }
}
