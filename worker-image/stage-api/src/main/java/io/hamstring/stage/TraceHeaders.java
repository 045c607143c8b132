package io.hamstring.stage;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The W3C Trace Context and Baggage headers, which propagate a record's trace across stages. */
public final class TraceHeaders {

  private static final Set<String> NAMES = Set.of("traceparent", "tracestate", "baggage");

  private TraceHeaders() {}

  /** Returns the output headers, with any missing trace headers copied from the source record. */
  public static List<RecordHeader> passOn(InputRecord source, List<RecordHeader> headers) {
    return addMissing(source.headers(), headers);
  }

  static List<RecordHeader> addMissing(List<RecordHeader> inherited, List<RecordHeader> headers) {
    if (inherited.isEmpty()) {
      return headers;
    }
    var all = new ArrayList<>(headers);
    for (var header : inherited) {
      if (NAMES.contains(header.name())
          && headers.stream().noneMatch(own -> own.name().equals(header.name()))) {
        all.add(header);
      }
    }
    return all;
  }
}
