package io.hamstring.e2e.nodes;

/**
 * A period in which a fault was injected, the output stalled, or a status condition was abnormal.
 *
 * @param from the beginning, in seconds since the start of the run
 * @param to the end, in seconds since the start of the run
 */
record Span(String name, double from, double to, String detail) {

  double seconds() {
    return to - from;
  }

  boolean overlaps(Span other) {
    return from < other.to && other.from < to;
  }
}
