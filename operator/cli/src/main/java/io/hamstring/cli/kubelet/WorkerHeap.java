package io.hamstring.cli.kubelet;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.regex.Pattern;

/**
 * Sizes a local worker's heap by its memory limit, as the JVM does in a container. A heap
 * percentage or size set by the user takes precedence.
 *
 * @param javaRelease the release of the Java that runs the worker, such as 25
 */
record WorkerHeap(int javaRelease) {

  /**
   * The last Java release on which {@code -XX:MaxRAM} is used. Java 26 warns about the option, 27
   * ignores it, and 28 rejects it.
   */
  private static final int LAST_WITH_MAX_RAM = 25;

  private static final Pattern SHARE = Pattern.compile("-XX:MaxRAMPercentage=(\\d+(?:\\.\\d+)?)");
  private static final Pattern SIZE = Pattern.compile("-Xmx|-XX:MaxHeapSize=");

  /**
   * Returns the worker's command with the options for its heap.
   *
   * @param limitBytes null if the container has no limit
   */
  List<String> applyTo(List<String> worker, Long limitBytes, Map<String, String> variables) {
    // The JVM reads these variables in this order, followed by the command line.
    var usersOptions =
        variables.getOrDefault("JAVA_TOOL_OPTIONS", "")
            + " "
            + variables.getOrDefault("JDK_JAVA_OPTIONS", "");
    var command = new ArrayList<>(worker);
    if (lastShareIn(usersOptions).isPresent()) {
      command.removeIf(SHARE.asMatchPredicate());
    }
    if (limitBytes == null) {
      return command;
    }
    if (javaRelease <= LAST_WITH_MAX_RAM) {
      command.add(1, "-XX:MaxRAM=" + limitBytes);
    } else if (!SIZE.matcher(usersOptions).find()) {
      lastShareIn(usersOptions + " " + String.join(" ", command))
          .ifPresent(share -> command.add(1, "-Xmx" + (long) (limitBytes * share / 100)));
    }
    return command;
  }

  private static OptionalDouble lastShareIn(String options) {
    return SHARE
        .matcher(options)
        .results()
        .mapToDouble(share -> Double.parseDouble(share.group(1)))
        .reduce((_, later) -> later);
  }
}
