package io.hamstring.dns.format;

import io.hamstring.contract.settings.ConfigSection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * @param maxBytes the size of the value; by default below Kafka's default limit of 1 MiB
 */
public record OutputLimits(int maxBytes, int maxEvents) {

  public static OutputLimits of(ConfigSection config) {
    return new OutputLimits(
        config.bytes("maxRecordBytes", 900_000),
        config.integer("maxEvents", 10_000, 1, 10_000_000));
  }

  /** Splits the content of a batch into parts that fit one output record each. */
  public <T> List<List<T>> split(List<T> items, ToIntFunction<T> size) {
    var parts = new ArrayList<List<T>>();
    long bytes = 0;
    for (var item : items) {
      int more = size.applyAsInt(item) + 1;
      var last = parts.isEmpty() ? null : parts.get(parts.size() - 1);
      if (last == null || last.size() == maxEvents || bytes + more > maxBytes) {
        last = new ArrayList<>();
        parts.add(last);
        bytes = LogLineBatch.ENVELOPE_BYTES;
      }
      last.add(item);
      bytes += more;
    }
    return parts;
  }
}
