package io.hamstring.dns.detector;

import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.dns.state.StateLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;

/**
 * The settings that both detectors have.
 *
 * @param allowedLateness how far a line's timestamp may lag behind the newest line of its client
 * @param ignoredDomains the user's own domains
 * @param lookupDomains domains under which harmless software queries encoded names
 */
public record DetectorSettings(
    double threshold,
    Duration allowedLateness,
    DomainSet ignoredDomains,
    DomainSet lookupDomains,
    StateLimit limit) {

  static final Duration DEFAULT_LATENESS = Duration.ofMinutes(15);

  private static final Duration MAX_LATENESS = Duration.ofHours(12);

  public static DetectorSettings of(ConfigSection config, StateLimit limit) {
    return new DetectorSettings(
        config.decimal("threshold", 0.5, 0, 1),
        config.duration("allowedLateness", DEFAULT_LATENESS, Duration.ZERO, MAX_LATENESS),
        DomainSet.of(config.texts("ignoredDomains")),
        DomainSet.of(
            config.has("lookupDomains")
                ? config.texts("lookupDomains")
                : DomainSet.lookupDomains()),
        limit);
  }

  /** The settings of a detector without config. */
  public static DetectorSettings defaults(StateLimit limit) {
    return of(ConfigSection.at("config", Map.of(), new ArrayList<String>()), limit);
  }

  boolean ignores(String name) {
    return lookupDomains.covers(name) || !ignoredDomains.isEmpty() && ignoredDomains.covers(name);
  }
}
