package io.hamstring.operator.message;

/**
 * The parts of status messages that apply only to a cluster. A local run shows its own text in
 * their place.
 */
public enum Advice {
  ADD_CLASS("correct the name, or add the class to the worker's image"),
  ADD_LIBRARIES("add the stage's libraries to the worker's image"),
  CREATE_SOURCE("create it or correct the name"),
  CHANGE_IS_DETECTED("; the operator detects the change automatically"),
  LAST_SPEC_CONTINUES("; running workers continue with the last valid spec");

  private final String text;

  Advice(String text) {
    this.text = text;
  }

  public String text() {
    return text;
  }
}
