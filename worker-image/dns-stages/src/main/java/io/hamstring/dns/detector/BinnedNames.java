package io.hamstring.dns.detector;

import io.hamstring.dns.state.ValueReader;
import java.util.ArrayList;
import java.util.List;

/** Reads version 1 of {@link EncodedNames}, which counted the names in bins of ten seconds. */
final class BinnedNames {

  private static final long BIN_MICROS = 10_000_000;

  private BinnedNames() {}

  private record Bin(int count, long characters, long first, long last) {}

  private record Name(int hash, int bin) {}

  /**
   * Reads a version 1 value, and returns one query for each counted name, in time order. Version 1
   * stored the {@link String#hashCode()} of a name without its domain. If that hash was stored for
   * a name, the returned query uses it as both its name hash and its content hash.
   */
  static List<WeighedQuery> read(ValueReader in) {
    var bins = in.getList(_ -> new Bin(in.getInt(), in.getLong(), in.getLong(), in.getLong()));
    var names = in.getList(_ -> new Name(in.getInt(), in.getInt()));
    var queries = new ArrayList<WeighedQuery>();
    for (var bin : bins) {
      long number = Math.floorDiv(bin.first, BIN_MICROS);
      var hashes = names.stream().filter(name -> name.bin == number).map(Name::hash).toList();
      int length = (int) (bin.characters / bin.count);
      for (int i = 0; i < Math.min(bin.count, EncodedNames.MAX_QUERIES); i++) {
        int hash = i < hashes.size() ? hashes.get(i) : queries.size();
        var query =
            new WeighedQuery(i == 0 ? bin.first : bin.last, hash, hash, length, length, false);
        // Mark the query as reported, so that its hash is not sent to the alerter. Findings now use
        // a different hash function, so the alerter would count the name twice.
        query.reported = true;
        queries.add(query);
      }
    }
    queries.subList(0, Math.max(0, queries.size() - EncodedNames.MAX_QUERIES)).clear();
    return queries;
  }
}
