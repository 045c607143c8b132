package io.hamstring.worker.stage.sidecar;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** A part of the protocol that the worker uses only if the sidecar's responses ask for it. */
enum Feature {
  /** All values and states are sent as bytes. */
  BASE64,
  /** A key may occur several times in a request, because the sidecar carries its state along. */
  REPEATED_KEYS,
  /** The sidecar may answer only for the first records of a request. */
  STOP;

  static final String HEADER = "Hamstring-Features";

  /** Reads the value of the {@link #HEADER}. Unknown names may be those of a later release. */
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
