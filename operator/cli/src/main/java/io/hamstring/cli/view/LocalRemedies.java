package io.hamstring.cli.view;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces remedies in the operator's messages that apply to a cluster with their equivalents for a
 * local run.
 */
public final class LocalRemedies {

  private static final Map<String, String> REPLACEMENTS =
      Map.of(
          "add the class to the worker's image",
          "compile it and pass the directory with --classpath",
          "add the stage's libraries to the worker's image",
          "add the stage's libraries with --classpath 'DIR/*'",
          "create it or correct the name",
          "add it to the pipeline file, or correct the name",
          "; the operator detects the change automatically",
          "",
          "; running workers continue with the last valid spec",
          "");

  private static final Pattern NEW_GROUP =
      Pattern.compile("the annotation hamstring\\.io/new-group=([^\\s;]+)");

  private LocalRemedies() {}

  public static String in(String message) {
    var local = String.valueOf(message);
    for (var replacement : REPLACEMENTS.entrySet()) {
      local = local.replace(replacement.getKey(), replacement.getValue());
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
