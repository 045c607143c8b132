package io.hamstring.e2e;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;

/**
 * Excludes the test jars of other modules. {@link ImportOption.DoNotIncludeTests} only recognizes
 * folders.
 */
final class WithoutTestJars implements ImportOption {

  @Override
  public boolean includes(Location location) {
    return !location.contains("-tests.jar");
  }
}
