package io.hamstring.cli.view;

import java.util.Map;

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

  private LocalRemedies() {}

  public static String in(String message) {
    var local = String.valueOf(message);
    for (var replacement : REPLACEMENTS.entrySet()) {
      local = local.replace(replacement.getKey(), replacement.getValue());
    }
    return local;
  }
}
