package io.hamstring.e2e.nodes;

/**
 * A fault, a stall or a condition on the time line.
 *
 * @param from seconds since the start, like {@code to}
 */
record Span(String name, double from, double to, String detail) {

  double seconds() {
    return to - from;
  }

  boolean overlaps(Span other) {
    return from < other.to && other.from < to;
  }
}
