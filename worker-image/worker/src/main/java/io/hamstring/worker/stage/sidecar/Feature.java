package io.hamstring.worker.stage.sidecar;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/**
 * An optional protocol feature, which the worker uses only if the sidecar's responses request it.
 */
enum Feature {
  /** All values and states are sent as bytes. */
  BASE64,
  /**
   * The same record key may occur several times in a request. The sidecar then passes that key's
   * state from one record to the next itself.
   */
  REPEATED_KEYS,
  /** The sidecar can return results for only the first records of a request. */
  STOP,
  /** Responses can set timers, and a request can contain due timers instead of records. */
  TIMERS;

  static final String HEADER = "Hamstring-Features";

  /**
   * Parses the value of the {@link #HEADER}. Unknown names are ignored, because they may belong to
   * a later release.
   */
  static Set<Feature> parse(String header) {
    var features = EnumSet.noneOf(Feature.class);
    for (var name : header.split(",")) {
      for (var feature : values()) {
        if (feature.toString().equalsIgnoreCase(name.strip())) {
          features.add(feature);
        }
      }
    }
    return features;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
