package io.hamstring.contract.settings;

import io.hamstring.contract.UrlPasswords;

/**
 * An invalid setting of a worker or a stage.
 *
 * @param path the setting, such as {@code config.webhook.url}
 */
public record SettingProblem(String path, String description) {

  /** Whether the setting is this section or is nested in it. */
  public boolean isIn(String section) {
    return path.equals(section) || path.startsWith(section + ".");
  }

  public String message() {
    return UrlPasswords.hide(path + ": " + description);
  }
}
