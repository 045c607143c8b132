package io.hamstring.dns.state;

import java.time.Duration;

/** A value that a stage keeps in a {@link BoundedStore}. */
public interface StateValue {

  /** The time of its newest log line, in microseconds since 1970. */
  long latest();

  /** For how long after that time it can affect a result. */
  Duration retention();

  /** A full store keeps values with a higher priority longer. */
  default double priority() {
    return 0;
  }

  /** Writes the content. A change of the layout needs a new {@link BoundedStore#VERSION}. */
  void writeTo(ValueWriter out);
}
