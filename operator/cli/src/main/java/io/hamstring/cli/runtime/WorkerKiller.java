package io.hamstring.cli.runtime;

import io.hamstring.cli.kubelet.LocalPod;
import io.hamstring.cli.runtime.RecordFeed.FeedRate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Chooses which workers to kill, and when. A kill waits until a worker of its stage runs, and up to
 * 30 s for the stage's first commit, so that it interrupts processing. Any thread may read the
 * pending kills.
 */
public final class WorkerKiller {

  private static final Duration MAX_WAIT_FOR_COMMIT = Duration.ofSeconds(30);

  private final double lastSecond;
  private final List<KillRequest> pending;
  private final List<String> completed = new ArrayList<>();

  WorkerKiller(List<KillRequest> kills) {
    lastSecond = kills.stream().mapToDouble(KillRequest::second).max().orElse(0);
    pending = new CopyOnWriteArrayList<>(kills);
  }

  /**
   * A request to kill one worker.
   *
   * @param stage the worker's stage
   * @param second time from the start of the feed to the kill
   */
  public record KillRequest(String stage, double second) {

    private static final Pattern FORMAT = Pattern.compile("(.+)@(\\d{1,5}(?:\\.\\d{1,3})?)");

    /** Parses {@code STAGE@SECONDS}. */
    static final class Converter implements ITypeConverter<KillRequest> {
      @Override
      public KillRequest convert(String text) {
        var parts = FORMAT.matcher(text);
        if (!parts.matches()) {
          throw new TypeConversionException(
              "'" + text + "' is not STAGE@SECONDS, such as dga-detector@10");
        }
        return new KillRequest(parts.group(1), Double.parseDouble(parts.group(2)));
      }
    }

    @Override
    public String toString() {
      return stage + "@" + second;
    }
  }

  /** Returns the next worker to kill, if one is due, and counts it as killed. */
  Optional<LocalPod> nextVictim(
      Duration elapsed, List<LocalPod> pods, Predicate<String> hasCommitted) {
    for (var request : pending) {
      double late = elapsed.toMillis() / 1_000.0 - request.second();
      var victim =
          pods.stream()
              .filter(pod -> pod.stage().equals(request.stage()) && pod.pid().isPresent())
              .findFirst();
      if (late >= 0
          && (hasCommitted.test(request.stage()) || late >= MAX_WAIT_FOR_COMMIT.toSeconds())
          && victim.isPresent()) {
        completed.add(
            String.format(
                Locale.ROOT,
                "%s at %.1f s (requested: %s)",
                victim.get().name(),
                late + request.second(),
                request));
        pending.remove(request);
        return victim;
      }
    }
    return Optional.empty();
  }

  /**
   * Feeds three quarters of {@code total} records until the last kill is due, and the rest only
   * after all kills. So records arrive before and after each kill.
   */
  FeedRate feedRate(long total) {
    long before = total - total / 4;
    var rate = FeedRate.steady(before / Math.max(1, lastSecond));
    return elapsed ->
        pending.isEmpty()
            ? rate.allowedRecords(elapsed)
            : Math.min(before, rate.allowedRecords(elapsed));
  }

  List<KillRequest> pending() {
    return pending;
  }

  List<String> completed() {
    return completed;
  }
}
