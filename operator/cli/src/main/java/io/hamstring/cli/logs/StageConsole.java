package io.hamstring.cli.logs;

import com.google.common.base.Ascii;
import io.hamstring.contract.PrintableText;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Prints the log lines and exceptions of one stage, up to {@value #MAX_LINES} lines and {@value
 * #MAX_EXCEPTIONS} distinct exceptions. Not thread-safe.
 */
final class StageConsole {

  private static final int MAX_LINES = 100;
  private static final int MAX_EXCEPTIONS = 20;
  private static final int MAX_LENGTH = 500;

  private final String stage;
  private final Consumer<String> out;
  private final Set<List<String>> shownOrigins = new HashSet<>();
  private String lostResult;
  private long lines;

  StageConsole(String stage, Consumer<String> out) {
    this.stage = stage;
    this.out = out;
  }

  void line(String text, Path log) {
    lines++;
    if (lines <= MAX_LINES) {
      print(text);
    } else if (lines == MAX_LINES + 1) {
      out.accept("stage " + stage + " has more output; see " + log);
    }
  }

  /**
   * Prints an exception if it is new.
   *
   * @param origin the type and frames that identify the exception; excludes the message, which may
   *     quote a record
   */
  void exception(List<String> origin, List<String> text, Path log) {
    if (shownOrigins.size() > MAX_EXCEPTIONS || !shownOrigins.add(List.copyOf(origin))) {
      return;
    }
    if (shownOrigins.size() > MAX_EXCEPTIONS) {
      out.accept("stage " + stage + " has more exceptions; see " + log);
    } else {
      text.forEach(this::print);
      print("(shown once; see " + log + ")");
    }
  }

  /** Keeps the warning for the summary of the run, if it is the first. */
  void lostResult(String warning) {
    if (lostResult == null) {
      lostResult = printable(warning);
    }
  }

  /** The first warning about a lost result that the worker or {@code sidecar.py} has logged. */
  Stream<String> warnings() {
    return Stream.ofNullable(lostResult).map(text -> "stage " + stage + ": " + text);
  }

  private void print(String text) {
    out.accept(stage + " | " + printable(text));
  }

  private static String printable(String text) {
    return PrintableText.of(Ascii.truncate(text, MAX_LENGTH, "…").replace("\t", "    "));
  }
}
