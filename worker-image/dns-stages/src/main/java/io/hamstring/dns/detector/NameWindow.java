package io.hamstring.dns.detector;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/**
 * The suspicious queries of a client below one domain within a span of time.
 *
 * @param weight the queries' total weight, in characters of encoded data
 * @param queries in the order of their times; at least one
 * @param recentLines the most recently received log lines of this client and domain; their
 *     timestamps can lie outside this window
 */
record NameWindow(long weight, List<WeighedQuery> queries, List<EvidenceLine> recentLines) {

  /** The time of the first query, in microseconds since 1970. */
  long first() {
    return queries.getFirst().time;
  }

  long last() {
    return queries.getLast().time;
  }

  /** The number of different names. */
  int count() {
    return (int) queries.stream().mapToInt(query -> query.name).distinct().count();
  }

  /**
   * Whether most queries are polls. A poll is a query whose answer can carry data to the client.
   */
  boolean mostlyPolls() {
    return 2 * queries.stream().filter(query -> query.polls).count() > queries.size();
  }

  /** The mean length of the names, without their domain. */
  int meanLength() {
    return (int) queries.stream().mapToInt(query -> query.length).average().orElse(0);
  }

  /** The fields of those {@code recentLines} whose timestamps lie within this window. */
  List<JsonNode> newest() {
    return recentLines.stream()
        .filter(line -> line.time() >= first() && line.time() <= last())
        .map(EvidenceLine::fields)
        .toList();
  }

  /**
   * Returns the name hashes of the queries that no finding has counted yet, and marks those queries
   * as reported.
   */
  List<Integer> report() {
    var hashes = new ArrayList<Integer>();
    for (var query : queries) {
      if (!query.reported) {
        query.reported = true;
        hashes.add(query.name);
      }
    }
    return hashes;
  }
}
