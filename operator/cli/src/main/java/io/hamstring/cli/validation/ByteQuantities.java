package io.hamstring.cli.validation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Finds sizes such as {@code 512m}. Kubernetes accepts them, but reads thousandths of a byte. */
final class ByteQuantities {

  private static final Pattern FIELD =
      Pattern.compile("\\.(?:(?:limits|requests)\\.(?:memory|ephemeral-storage)|sizeLimit)$");

  /** With more digits, a tool has probably written a real size in this unit. */
  private static final Pattern THOUSANDTHS = Pattern.compile("\\d{1,6}(?:\\.\\d+)?m");

  private ByteQuantities() {}

  static List<String> problems(JsonNode node, String path) {
    var problems = new ArrayList<String>();
    if (node.isArray()) {
      for (int index = 0; index < node.size(); index++) {
        problems.addAll(problems(node.get(index), path + "[" + index + "]"));
      }
    }
    // A stage's own settings are not Kubernetes' quantities.
    if (!path.endsWith(".config")) {
      node.forEachEntry((name, value) -> problems.addAll(problems(value, path + "." + name)));
    }
    if (THOUSANDTHS.matcher(node.asText()).matches() && FIELD.matcher(path).find()) {
      problems.add(
          "%s: is %s, which means thousandths of a byte; write %s"
              .formatted(path, node.asText(), node.asText().replace("m", "Mi")));
    }
    return problems;
  }
}
