package io.hamstring.stage;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The headers of W3C Trace Context and Baggage, which connect the stages of a record in a trace.
 */
public final class TraceHeaders {

  private static final Set<String> NAMES = Set.of("traceparent", "tracestate", "baggage");

  private TraceHeaders() {}

  /** Returns the headers of an output, with those trace headers of its source that it lacks. */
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
