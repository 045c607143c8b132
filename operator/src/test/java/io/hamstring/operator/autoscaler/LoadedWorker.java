package io.hamstring.operator.autoscaler;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * A simulated worker. It makes one call at a time, and its partitions take turns. Times are in
 * seconds.
 */
final class LoadedWorker {

  private static final int CALLS_KEPT = 512;
  private static final int SECONDS_KEPT = 600;

  private final Deque<Call> calls = new ArrayDeque<>();
  private List<Log> logs = List.of();
  private Call running;
  private int turn;

  /** A partition. */
  static final class Log {
    long end;
    long committed;
    double batchSince;
    boolean isBlocked;

    long lag() {
      return end - committed;
    }
  }

  private record Call(Log log, long records, double start, double end) {}

  void assign(List<Log> assigned) {
    logs = assigned;
    running = null;
  }

  /** Works for the second that begins at {@code start}. */
  void work(long start, double rate, int batchSize, int batchTimeout) {
    double now = start;
    int idle = 0;
    while (idle < logs.size()) {
      if (running != null) {
        if (running.end > start + 1) {
          return;
        }
        now = running.end;
        commit();
      }
      var log = logs.get(turn++ % logs.size());
      if (!log.isBlocked
          && log.lag() > 0
          && (log.lag() >= batchSize || now >= log.batchSince + batchTimeout)) {
        long records = Math.min(batchSize, log.lag());
        running = new Call(log, records, now, now + records / rate);
      }
      idle = running == null ? idle + 1 : 0;
    }
  }

  private void commit() {
    running.log.committed += running.records;
    running.log.batchSince = running.start;
    calls.add(running);
    if (calls.size() > CALLS_KEPT) {
      calls.remove();
    }
    running = null;
  }

  /** The median time of the recent calls. It forgets old calls as late as a real worker does. */
  Duration medianCall(long now) {
    calls.removeIf(call -> call.end < now - SECONDS_KEPT);
    var times = calls.stream().mapToDouble(call -> call.end - call.start).sorted().toArray();
    return Duration.ofMillis(times.length == 0 ? 0 : Math.round(1000 * times[times.length / 2]));
  }
}
