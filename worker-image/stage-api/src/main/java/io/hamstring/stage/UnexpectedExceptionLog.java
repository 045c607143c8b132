package io.hamstring.stage;

import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Logs the exceptions that {@link StageTestDriver} turns into rejections, once per origin. */
final class UnexpectedExceptionLog {

  private static final String DRIVER = StageTestDriver.class.getName();
  private static final int MAX_FRAMES = 3;

  /** Limits the search for the root cause, because a chain of causes can be circular. */
  private static final int MAX_CAUSES = 20;

  /** Where an exception was thrown. Excludes the message, which often quotes the record. */
  private record Origin(Class<?> type, List<StackTraceElement> frames) {}

  private final Set<Origin> logged = new HashSet<>();

  void log(InputRecord record, Exception failure) {
    var frames =
        Stream.of(failure.getStackTrace())
            .takeWhile(frame -> !frame.getClassName().equals(DRIVER))
            .toList();
    if (logged.add(new Origin(failure.getClass(), frames))) {
      var summary = summary(failure, frames);
      System.getLogger(DRIVER)
          .log(
              Level.WARNING,
              "record " + record.id() + " was rejected because the stage threw " + summary);
    }
  }

  /** The exception, the outermost frames of the stage's code, and the root cause. */
  private static String summary(Exception failure, List<StackTraceElement> frames) {
    var ofStage = frames.stream().filter(frame -> !isInternal(frame)).toList();
    var text = new StringBuilder(failure.toString());
    int omitted = Math.max(0, ofStage.size() - MAX_FRAMES);
    if (omitted > 0) {
      text.append("\n\tat ").append(ofStage.getFirst()).append("\n\t...");
    }
    ofStage.stream().skip(omitted).forEach(frame -> text.append("\n\tat ").append(frame));
    Stream.iterate(failure.getCause(), Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .reduce((_, inner) -> inner)
        .ifPresent(root -> text.append("\nCaused by: ").append(root));
    return text.toString();
  }

  /** Whether the frame belongs to the JDK or to this library. */
  private static boolean isInternal(StackTraceElement frame) {
    var own = UnexpectedExceptionLog.class;
    try {
      return frame.getClassName().startsWith("java.")
          || (frame.getClassName().startsWith(own.getPackageName())
              && Class.forName(frame.getClassName(), false, own.getClassLoader())
                      .getProtectionDomain()
                  == own.getProtectionDomain());
    } catch (ClassNotFoundException ofAnotherLoader) {
      return false;
    }
  }
}
