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
          "|During handling of the above exception.*|The above exception was the direct cause.*");
  private static final Pattern LAST_LINE = Pattern.compile("([\\w.<>]+)(: .*)?");
  private static final int MAX_LINES = 40;

  private final StageConsole console;
  private final Path log;
  private final List<String> traceback = new ArrayList<>();
  private boolean isInServer;

  SidecarLogParser(StageConsole console, Path log) {
    this.console = console;
    this.log = log;
  }

  @Override
  public void accept(String line) {
    if (TITLE.equals(line) || BETWEEN_TRACEBACKS.matcher(line).matches()) {
      return;
    }
    // A frame begins the traceback, because a syntax error has no title.
    if (line.startsWith(FRAME)) {
      isInServer = line.contains("/sidecar.py\"");
      if (traceback.isEmpty()) {
        traceback.add(TITLE);
      }
    }
    var last = LAST_LINE.matcher(line);
    if (!traceback.isEmpty() && line.startsWith("  ")) {
      if (!isInServer && traceback.size() < MAX_LINES) {
        traceback.add(line);
      }
    } else if (!traceback.isEmpty() && last.matches()) {
      var origin = Stream.concat(traceback.stream(), Stream.of(last.group(1))).toList();
      traceback.add(line);
      console.exception(origin, traceback, log);
      traceback.clear();
    } else {
      console.line(line, log);
    }
  }
}
