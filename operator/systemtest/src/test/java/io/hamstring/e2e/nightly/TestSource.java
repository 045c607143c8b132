package io.hamstring.e2e.nightly;

import static java.util.stream.Collectors.toSet;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * The source file of a test, with the JUnit tags of its classes and methods.
 *
 * @param module the module's folder, such as {@code operator/cli}
 * @param file the path below {@code src/test/java}
 */
record TestSource(String module, String file, Set<String> tags) {

  private static final Pattern TAG = Pattern.compile("(?m)^ *@Tag\\(\"([^\"]*)\"\\)");

  static TestSource of(String module, String file, String text) {
    var tags = TAG.matcher(text).results().map(tag -> tag.group(1)).collect(toSet());
    return new TestSource(module, file, tags);
  }
}
