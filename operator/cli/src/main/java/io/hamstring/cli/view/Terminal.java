package io.hamstring.cli.view;

import java.io.Console;
import java.util.Optional;

/** The terminal at which a person can answer a question. */
public final class Terminal {

  private final Console console;

  private Terminal(Console console) {
    this.console = console;
  }

  /** Empty if the standard input or output is redirected. */
  public static Optional<Terminal> current() {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal).map(Terminal::new);
  }

  /** Asks the question, and returns whether the answer is yes. */
  public boolean confirms(String question) {
    var answer = console.readLine("%s [y/N] ", question);
    return answer != null && answer.strip().matches("(?i)y|yes");
  }
}
