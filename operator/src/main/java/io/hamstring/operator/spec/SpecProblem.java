package io.hamstring.operator.spec;

import io.hamstring.contract.UrlPasswords;

/**
 * A validation error or warning. Only {@link #message} joins its parts into text.
 *
 * @param remedy empty if there is none, or if the fault already implies it
 */
public record SpecProblem(SpecField field, String fault, String remedy) {

  public static SpecProblem at(String path, String fault, String remedy) {
    return new SpecProblem(SpecField.at(path), fault, remedy);
  }

  public static SpecProblem at(String path, String fault) {
    return at(path, fault, "");
  }

  /** A problem that arises from the cluster's state, and has no location in the user's file. */
  public static SpecProblem ofPipeline(String description) {
    return at("", description);
  }

  public String message() {
    return UrlPasswords.hide(
        (field.path().isEmpty() ? "" : field + ": ")
            + fault
            + (remedy.isEmpty() ? "" : "; " + remedy));
  }
}
