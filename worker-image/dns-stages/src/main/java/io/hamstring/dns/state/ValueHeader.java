package io.hamstring.dns.state;

import java.util.concurrent.TimeUnit;

/**
 * What eviction needs to know about a {@link StateValue} of any type. Times are in microseconds.
 */
record ValueHeader(long latest, long retention, double priority) {

  static ValueHeader of(StateValue value) {
    return new ValueHeader(
        value.latest(), TimeUnit.MICROSECONDS.convert(value.retention()), value.priority());
  }

  static ValueHeader read(ValueReader in) {
    return new ValueHeader(in.getLong(), in.getLong(), in.getDouble());
  }

  void writeTo(ValueWriter out) {
    out.putLong(latest).putLong(retention).putDouble(priority);
  }

  boolean mattersAt(long time) {
    return Math.abs(time - latest) <= retention;
  }
}
