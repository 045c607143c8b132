package io.hamstring.cli.project;

import java.util.Locale;

/** The languages for which {@code hamstring new} has a project template. */
enum Language {
  JAVA,
  PYTHON;

  /** The name on the command line, and of the template's folder. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
