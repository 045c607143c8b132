package io.hamstring.cli.view;

import io.hamstring.operator.message.Advice;
import io.hamstring.operator.spec.PipelineAnnotations;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces remedies in the operator's messages that apply to a cluster with their equivalents for a
 * local run.
 */
public final class LocalRemedies {

  private static final Pattern NEW_GROUP =
      Pattern.compile(
          "the annotation " + Pattern.quote(PipelineAnnotations.NEW_GROUP) + "=([^\\s;]+)");

  private LocalRemedies() {}

  public static String of(Advice advice) {
    return switch (advice) {
      case ADD_CLASS -> "correct the name, or compile it and pass the directory with --classpath";
      case ADD_LIBRARIES -> "add the stage's libraries with --classpath 'DIR/*'";
      case CREATE_SOURCE -> "add it to the pipeline file, or correct the name";
      case CHANGE_IS_DETECTED, LAST_SPEC_CONTINUES -> "";
    };
  }

  /** Adapts a finished message, such as that of a status condition, which stores only text. */
  public static String in(String message) {
    var local = String.valueOf(message);
    for (var advice : Advice.values()) {
      local = local.replace(advice.text(), of(advice));
    }
    return NEW_GROUP
        .matcher(local)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    found.group()
                        + " or, with --kafka, the option --confirm-group "
                        + found.group(1).replace(",", " --confirm-group ")));
  }
}
