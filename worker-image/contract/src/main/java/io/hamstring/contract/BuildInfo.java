package io.hamstring.contract;

import java.util.ResourceBundle;

/**
 * Identifies a build of Hamstring.
 *
 * @param commit {@code unknown} if the sources were not in a git repository
 */
public record BuildInfo(String version, String commit) {

  /** The build of this program. */
  public static final BuildInfo CURRENT = read();

  private static BuildInfo read() {
    var values = ResourceBundle.getBundle("io.hamstring.contract.build");
    return new BuildInfo(values.getString("version"), values.getString("commit"));
  }

  @Override
  public String toString() {
    return version + " (commit " + commit + ")";
  }
}
