package io.hamstring.dns.detector;

import io.hamstring.dns.state.ValueReader;
import io.hamstring.dns.state.ValueWriter;

/** What the tunnel detector stores about a suspicious query. See {@link QueryWeight}. */
final class WeighedQuery {

  /** Microseconds since 1970. */
  final long time;

  /** The hash of the whole queried name. */
  final int name;

  /** The hash of the data that the query transports. */
  final int content;

  /** The length of the name without its domain. */
  final int length;

  final int weight;
  final boolean polls;

  /** Whether a finding has already counted this query. */
  boolean reported;

  WeighedQuery(long time, int name, int content, int length, int weight, boolean polls) {
    this.time = time;
    this.name = name;
    this.content = content;
    this.length = length;
    this.weight = weight;
    this.polls = polls;
  }

  static WeighedQuery read(ValueReader in) {
    var query =
        new WeighedQuery(
            in.getLong(), in.getInt(), in.getInt(), in.getShort(), in.getShort(), in.getFlag());
    query.reported = in.getFlag();
    return query;
  }

  void writeTo(ValueWriter out) {
    out.putLong(time).putInt(name).putInt(content).putShort(length).putShort(weight);
    out.putFlag(polls).putFlag(reported);
  }
}
