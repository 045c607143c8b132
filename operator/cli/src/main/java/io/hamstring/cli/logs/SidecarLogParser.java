package io.hamstring.cli.logs;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Separates Python's tracebacks from the other lines of a sidecar's log. Not thread-safe. */
final class SidecarLogParser implements Consumer<String> {

  private static final String TITLE = "Traceback (most recent call last):";
  private static final String FRAME = "  File \"";
  private static final Pattern BETWEEN_TRACEBACKS =
      Pattern.compile(
          "During handling of the above exception.*|The above exception was the direct cause.*");
  private static final Pattern LAST_LINE = Pattern.compile("([\\w.<>]+)(: .*)?");
  private static final Pattern NON_USER_FRAME =
      Pattern.compile(
          "/sidecar\\.py\"|\"<frozen |/lib(64)?/python3\\.\\d+/(?!(site|dist)-packages/)");

  /** How {@code sidecar.py} logs a lost result. Each project keeps its own copy of that file. */
  private static final Pattern LOST_RESULT = Pattern.compile("the stage has lost a result: .*");

  private static final int MAX_LINES = 40;

  private final StageConsole console;
  private final Path log;
  private final List<String> traceback = new ArrayList<>();
  private boolean isInHiddenFrame;
  private boolean wasLastOfUser;

  /**
   * The first line to print for the next traceback. This is {@link #TITLE} or, for a chained
   * exception, the line that Python prints between the two tracebacks.
   */
  private String title = TITLE;

  SidecarLogParser(StageConsole console, Path log) {
    this.console = console;
    this.log = log;
  }

  @Override
  public void accept(String line) {
    if (line.isEmpty() || TITLE.equals(line)) {
      return;
    }
    if (BETWEEN_TRACEBACKS.matcher(line).matches()) {
      title = wasLastOfUser ? line : TITLE;
      return;
    }
    // Start the traceback at its first frame, because syntax errors have no title line.
    if (line.startsWith(FRAME)) {
      isInHiddenFrame = NON_USER_FRAME.matcher(line).find();
      if (traceback.isEmpty()) {
        traceback.add(title);
      }
    }
    var last = LAST_LINE.matcher(line);
    if (!traceback.isEmpty() && line.startsWith("  ")) {
      if (!isInHiddenFrame && traceback.size() < MAX_LINES) {
        traceback.add(line);
      }
    } else if (!traceback.isEmpty() && last.matches()) {
      endTraceback(last.group(1), line);
    } else {
      console.line(line, log);
      LOST_RESULT.matcher(line).results().forEach(lost -> console.lostResult(lost.group()));
    }
  }

  /**
   * Prints the collected traceback if it contains a frame of the user's code. Other tracebacks are
   * dropped, because their exception was either caught or is reported by the worker.
   */
  private void endTraceback(String type, String lastLine) {
    wasLastOfUser = traceback.size() > 1;
    if (wasLastOfUser) {
      var origin = Stream.concat(traceback.stream(), Stream.of(type)).toList();
      traceback.add(lastLine);
      console.exception(origin, traceback, log);
    }
    traceback.clear();
    title = TITLE;
  }
}
