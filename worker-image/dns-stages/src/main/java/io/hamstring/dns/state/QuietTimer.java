package io.hamstring.dns.state;

import com.google.common.math.LongMath;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A timer that fires when a client has been inactive for a period, measured by the timestamps of
 * other records. All times are log times in microseconds.
 *
 * @param last the time of the client's last activity
 * @param lead how far the timestamps of other records are ahead of the client's, because of a
 *     backlog or a wrong clock. The lead is added to the deadline. It is recalculated if the timer
 *     fired too early, which shows when more activity arrives for the same period.
 * @param firedAt the time of the record that fired the timer, or {@link #RUNNING}
 */
public record QuietTimer(long last, long lead, long firedAt) {

  private static final long RUNNING = Long.MIN_VALUE;

  public static QuietTimer startedAt(long time) {
    return new QuietTimer(time, 0, RUNNING);
  }

  public static QuietTimer read(ValueReader in) {
    return new QuietTimer(in.getLong(), in.getLong(), in.getLong());
  }

  public void writeTo(ValueWriter out) {
    out.putLong(last).putLong(lead).putLong(firedAt);
  }

  /** The timer after more activity of the client. */
  public QuietTimer restartedAt(long time, Duration period) {
    if (Math.abs(time - last) > TimeUnit.MICROSECONDS.convert(period)) {
      return startedAt(time);
    }
    long newest = Math.max(last, time);
    return new QuietTimer(newest, isRunning() ? lead : Math.max(0, firedAt - newest), RUNNING);
  }

  public QuietTimer firedAt(long time) {
    return new QuietTimer(last, lead, time);
  }

  public boolean isRunning() {
    return firedAt == RUNNING;
  }

  /** The log time after which a record fires the timer; never if it has already fired. */
  public long deadline(Duration period) {
    return isRunning()
        ? LongMath.saturatedAdd(last + lead, TimeUnit.MICROSECONDS.convert(period))
        : Deadlines.NEVER;
  }
}
