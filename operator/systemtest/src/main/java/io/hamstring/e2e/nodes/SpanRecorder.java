package io.hamstring.e2e.nodes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Turns periodic samples of the active stalls or conditions into {@link Span}s. Not thread-safe.
 */
final class SpanRecorder {

  private final List<Span> ended = new ArrayList<>();
  private final Map<String, Span> open = new LinkedHashMap<>();

  /**
   * Starts or extends a span for each name in {@code detailsByName}, and ends all other open spans.
   * A span keeps the detail from its first sample.
   */
  void sample(double now, Map<String, String> detailsByName) {
    open.replaceAll((name, span) -> new Span(name, span.from(), now, span.detail()));
    for (var name : List.copyOf(open.keySet())) {
      if (!detailsByName.containsKey(name)) {
        ended.add(open.remove(name));
      }
    }
    detailsByName.forEach(
        (name, detail) -> open.putIfAbsent(name, new Span(name, now, now, detail)));
  }

  List<Span> open() {
    return List.copyOf(open.values());
  }

  List<Span> all() {
    var all = new ArrayList<>(ended);
    all.addAll(open.values());
    all.sort(Comparator.comparingDouble(Span::from));
    return all;
  }
}
