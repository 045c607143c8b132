package io.hamstring.e2e.scale;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints figures beside their limits. It fails only at the end, so that a run shows them all. */
final class FleetLimits {

  private final PrintStream out;
  private final List<String> exceeded = new ArrayList<>();

  FleetLimits(PrintStream out) {
    this.out = out;
  }

  void check(String figure, double value, double limit) {
    var line = String.format(Locale.ROOT, "%s: %.1f (limit %.0f)", figure, value, limit);
    out.println(line);
    if (Double.isNaN(value) || value > limit) {
      exceeded.add(line);
    }
  }

  void requireAllMet() {
    if (!exceeded.isEmpty()) {
      throw new IllegalStateException("above the limit: " + String.join("; ", exceeded));
    }
  }
}
