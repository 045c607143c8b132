package io.hamstring.dns.state;

import java.time.Duration;

/** A value that a stage keeps in a {@link BoundedStore}. */
public interface StateValue {

  /** The time of its newest log line, in microseconds since 1970. */
  long latest();

  /** How long after {@link #latest} the value can still affect a result. */
  Duration retention();

  /**
   * The eviction priority. A full store evicts from the older half of its unexpired values first,
   * starting with the lowest priority. Priority is ignored in the newer half.
   */
  default double priority() {
    return 0;
  }

  /**
   * The version of the value's layout, up to {@link BoundedStore#VERSION}. A release evicts values
   * whose version it does not know.
   */
  default int version() {
    return 1;
  }

  /**
   * Serializes the value. A change to the layout requires a new {@link #version}, unless it only
   * appends fields.
   */
  void writeTo(ValueWriter out);
}
