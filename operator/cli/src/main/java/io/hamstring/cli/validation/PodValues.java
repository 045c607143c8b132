package io.hamstring.cli.validation;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.operator.spec.SpecProblem;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds values in a pipeline's pod settings that are valid but probably not what the user meant.
 */
final class PodValues {

  private static final Pattern SIZE =
      Pattern.compile("\\.(?:(?:limits|requests)\\.(?:memory|ephemeral-storage)|sizeLimit)$");
  private static final Pattern VARIABLE = Pattern.compile("\\.env\\[\\d+]\\.value$");

  /**
   * Matches a size with the {@code m} (milli) suffix and at most six integer digits, which is
   * probably a typo for {@code Mi}. A longer number is probably a correct size that a tool wrote in
   * thousandths of a byte.
   */
  private static final Pattern THOUSANDTHS = Pattern.compile("\\d{1,6}(?:\\.\\d+)?m");

  private record Field(String path, JsonNode value) {}

  private PodValues() {}

  /** Sizes such as {@code 512m}, which Kubernetes reads as thousandths of a byte. */
  static List<SpecProblem> problems(JsonNode spec) {
    return fields(spec, "spec")
        .filter(
            field ->
                SIZE.matcher(field.path).find()
                    && THOUSANDTHS.matcher(field.value.asText()).matches())
        .map(
            field ->
                SpecProblem.at(
                    field.path,
                    "is %s, which means thousandths of a byte".formatted(field.value.asText()),
                    "write " + field.value.asText().replace("m", "Mi")))
        .toList();
  }

  /**
   * Warns about environment variable values that YAML reads as numbers or booleans. YAML parses
   * 1.10 as 1.1 and 010 as 8 before the operator converts the value to text.
   */
  static List<SpecProblem> warnings(JsonNode spec) {
    return fields(spec, "spec")
        .filter(
            field ->
                VARIABLE.matcher(field.path).find()
                    && (field.value.isNumber() || field.value.isBoolean()))
        .map(
            field ->
                SpecProblem.at(
                    field.path,
                    "is not a string, so the variable is set to \"%s\"".formatted(field.value),
                    "quote the value to preserve it exactly"))
        .toList();
  }

  private static Stream<Field> fields(JsonNode node, String path) {
    if (node.isArray()) {
      return IntStream.range(0, node.size())
          .boxed()
          .flatMap(index -> fields(node.get(index), path + "[" + index + "]"));
    }
    // Skip a stage's config, which Kubernetes does not interpret.
    return node.isObject() && !path.endsWith(".config")
        ? node.propertyStream()
            .flatMap(entry -> fields(entry.getValue(), path + "." + entry.getKey()))
        : Stream.of(new Field(path, node));
  }
}
