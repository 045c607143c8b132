package io.hamstring.contract.settings;

import java.util.List;

/**
 * The settings of a custom stage are invalid.
 *
 * @deprecated Use {@code IllegalArgumentException} in {@code StageProcessor.init}.
 */
@Deprecated
public final class InvalidSettings extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient List<String> problems;

  public InvalidSettings(List<String> problems) {
    super(String.join("; ", problems));
    this.problems = List.copyOf(problems);
  }

  public List<String> problems() {
    return problems;
  }
}
