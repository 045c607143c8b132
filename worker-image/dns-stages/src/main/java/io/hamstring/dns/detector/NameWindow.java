package io.hamstring.dns.detector;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * The distinct names that a client asked for below one registered domain within five minutes.
 *
 * @param characters of all names, without the registered domain
 * @param first the time of the first query, in microseconds since 1970
 * @param recentLines the lines that arrived last, also those of other windows
 */
record NameWindow(
    int count, long characters, long first, long last, List<EvidenceLine> recentLines) {

  /** The lines of this window that arrived last. */
  List<JsonNode> newest() {
    return recentLines.stream()
        .filter(line -> line.time() >= first && line.time() <= last)
        .map(EvidenceLine::fields)
        .toList();
  }
}
