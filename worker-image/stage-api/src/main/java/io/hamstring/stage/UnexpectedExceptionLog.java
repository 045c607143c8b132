package io.hamstring.stage;

import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Logs the exceptions that {@link StageTestDriver} turns into rejections, once per origin. */
final class UnexpectedExceptionLog {

  private static final String DRIVER = StageTestDriver.class.getName();

  /** Excludes the message, which often quotes the record. */
  private record Origin(Class<?> type, List<StackTraceElement> frames) {}

  private final Set<Origin> logged = new HashSet<>();

  void log(InputRecord record, Exception failure) {
    var frames =
        Stream.of(failure.getStackTrace())
            .takeWhile(frame -> !frame.getClassName().equals(DRIVER))
            .toList();
    if (logged.add(new Origin(failure.getClass(), frames))) {
      System.getLogger(DRIVER)
          .log(
              Level.WARNING,
              "record " + record.id() + " was rejected because the stage threw an exception",
              failure);
    }
  }
}
