package io.hamstring.bench.support;

import java.net.URI;
import java.nio.file.Path;

/** Locates the files of the running benchmark. */
public final class ThisBuild {

  private ThisBuild() {}

  /** The directory with this module's classes. */
  public static Path classes() {
    var location = ThisBuild.class.getProtectionDomain().getCodeSource().getLocation();
    return Path.of(URI.create(location.toString()));
  }

  public static Path checkout() {
    return classes().resolve("../../../..").normalize();
  }
}
