package io.hamstring.operator.spec;

import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Finds values in free-form spec fields that the API server accepts, but that the operator or the
 * workers cannot read.
 */
final class SpecLimits {

  /**
   * Jackson reads and writes at most 1,000 nesting levels, and the objects that enclose a spec use
   * some of them.
   */
  static final int MAX_LEVELS = 900;

  /**
   * The limit for the sum of the nesting levels of all values in a spec. The workers' YAML
   * configuration indents each value by its nesting level. Many deep values would therefore fill
   * the operator's memory with spaces, long before the API server refuses a ConfigMap of more than
   * 1 MiB.
   */
  private static final long MAX_SUM_OF_LEVELS = 4_000_000;

  private static final int MAX_KEY_BYTES = StreamReadConstraints.DEFAULT_MAX_NAME_LEN;

  /**
   * How many segments of a field's path a problem shows. This is enough to identify each free-form
   * field of the spec.
   */
  private static final int NAMED_LEVELS = 4;

  private static final int NAMED_KEY_LENGTH = 100;

  private final ProblemCollector problems = new ProblemCollector();
  private long sumOfLevels;

  private SpecLimits() {}

  static List<SpecProblem> problemsOf(JsonNode spec) {
    var limits = new SpecLimits();
    limits.check(spec, "spec", 1);
    return limits.problems.problems();
  }

  private void check(JsonNode node, String path, int level) {
    sumOfLevels += level;
    if (sumOfLevels > MAX_SUM_OF_LEVELS) {
      if (sumOfLevels - level <= MAX_SUM_OF_LEVELS) {
        problems.add(path, "has too many deeply nested values", "give the value as text");
      }
      return;
    }
    if (node.isContainerNode() && level > MAX_LEVELS) {
      problems.add(
          path,
          "is nested more than " + MAX_LEVELS + " levels deep",
          "use fewer levels, or give the value as text");
      return;
    }
    var isNamed = level <= NAMED_LEVELS;
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      check(node.get(i), isNamed ? path + "[" + i + "]" : path, level + 1);
    }
    for (var field : node.properties()) {
      var key = field.getKey();
      if (key.getBytes(StandardCharsets.UTF_8).length > MAX_KEY_BYTES) {
        problems.add(path, "has a key of more than " + MAX_KEY_BYTES + " bytes", "shorten the key");
      } else {
        var isShown = isNamed && key.length() <= NAMED_KEY_LENGTH;
        check(field.getValue(), isShown ? ProblemCollector.pathOf(path, key) : path, level + 1);
      }
    }
  }
}
