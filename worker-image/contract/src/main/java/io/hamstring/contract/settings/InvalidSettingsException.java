package io.hamstring.contract.settings;

import java.util.List;
import java.util.Set;

/** The settings are invalid. The message lists every problem with its field and the solution. */
public final class InvalidSettingsException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient List<String> problems;
  private final transient List<SettingProblem> settingProblems;

  public InvalidSettingsException(String problem) {
    this(List.of(problem));
  }

  public InvalidSettingsException(List<String> problems) {
    this(problems, List.of());
  }

  public InvalidSettingsException(Set<SettingProblem> problems) {
    this(problems.stream().map(SettingProblem::message).toList(), List.copyOf(problems));
  }

  private InvalidSettingsException(List<String> messages, List<SettingProblem> settingProblems) {
    super(String.join("; ", messages));
    this.problems = List.copyOf(messages);
    this.settingProblems = settingProblems;
  }

  /** The problems with their paths; empty if the exception was created from plain messages. */
  public List<SettingProblem> settingProblems() {
    return settingProblems;
  }

  public List<String> problems() {
    return problems;
  }
}
