package io.hamstring.recovery.failure;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the frames of a stack that tell a user where their code is. */
public final class StackFrames {

  private static final Pattern JDK = Pattern.compile("(java|javax|jdk|sun|com\\.sun)\\..*");

  /** The Hamstring packages that call the user's code or are called by it. */
  private static final Pattern HAMSTRING =
      Pattern.compile("io\\.hamstring\\.(formats|jdbc|kafka|recovery|spring|stage)\\..*");

  private StackFrames() {}

  /** Formats the top frame, the first two non-JDK frames and the user's frame on one line. */
  public static String summary(List<StackTraceElement> stack) {
    var outsideJdk = stack.stream().filter(frame -> !isInJdk(frame)).limit(2);
    return Stream.of(stack.stream().limit(1), outsideJdk, usersFrame(stack).stream())
        .flatMap(frames -> frames)
        .distinct()
        .map(StackFrames::shortForm)
        .collect(Collectors.joining(", called from "));
  }

  /**
   * Finds the top frame in the user's code. The class that Hamstring calls is taken to be the
   * user's. So is any class whose package starts with the same two segments, such as {@code
   * com.example}, which excludes libraries.
   */
  static Optional<StackTraceElement> usersFrame(List<StackTraceElement> stack) {
    var frames =
        stack.stream()
            .filter(frame -> frame.getLineNumber() > 0 && !isInJdk(frame))
            .dropWhile(StackFrames::isInHamstring)
            .toList();
    int called = (int) frames.stream().takeWhile(frame -> !isInHamstring(frame)).count();
    if (called == frames.size()) {
      return Optional.empty();
    }
    var user = organizationOf(frames.get(called - 1));
    return frames.stream().filter(frame -> organizationOf(frame).equals(user)).findFirst();
  }

  private static String shortForm(StackTraceElement frame) {
    var type = frame.getClassName();
    var method = type.substring(type.lastIndexOf('.') + 1) + "." + frame.getMethodName();
    return frame.getLineNumber() > 0 ? method + ":" + frame.getLineNumber() : method;
  }

  private static boolean isInJdk(StackTraceElement frame) {
    return JDK.matcher(frame.getClassName()).matches();
  }

  private static boolean isInHamstring(StackTraceElement frame) {
    return HAMSTRING.matcher(frame.getClassName()).matches();
  }

  /** The first two segments of the frame's package name. */
  private static String organizationOf(StackTraceElement frame) {
    var parts = frame.getClassName().split("\\.");
    return Stream.of(parts).limit(Math.min(2, parts.length - 1)).collect(Collectors.joining("."));
  }
}
