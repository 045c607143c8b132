package io.hamstring.recovery.processing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of processing a batch.
 *
 * @deprecated Use {@code io.hamstring.stage.Result}.
 */
@Deprecated
public record Result<S>(
    List<OutputRecord> outputs, List<Disposal> disposals, List<Rejection> rejections, S state) {

  /** Builds a result and numbers its output records. */
  public static final class Builder {

    private final List<OutputRecord> outputs = new ArrayList<>();
    private final List<Disposal> disposals = new ArrayList<>();
    private final List<Rejection> rejections = new ArrayList<>();
    private final Map<Long, Integer> nextOrdinals = new HashMap<>();

    public Builder output(String topic, byte[] key, byte[] value, InputRecord source) {
      return output(topic, key, value, List.of(), source);
    }

    public Builder output(
        String topic, byte[] key, byte[] value, List<RecordHeader> headers, InputRecord source) {
      return output(topic, key, value, headers, List.of(source), OutputRecord.NO_LOOK_BACK);
    }

    public Builder output(
        String topic,
        byte[] key,
        byte[] value,
        List<RecordHeader> headers,
        List<? extends InputRecord> sources,
        long[] lookBack) {
      int ordinal =
          sources.stream()
              .mapToInt(source -> nextOrdinals.getOrDefault(source.offset(), 0))
              .max()
              .orElse(0);
      sources.forEach(source -> nextOrdinals.put(source.offset(), ordinal + 1));
      outputs.add(new OutputRecord(topic, key, value, headers, sources, ordinal, lookBack));
      return this;
    }

    public Builder disposal(Disposal disposal) {
      disposals.add(disposal);
      return this;
    }

    public Builder rejection(InputRecord record, String reason) {
      rejections.add(new Rejection(record, reason));
      return this;
    }

    public Result<Void> build() {
      return build(null);
    }

    public <S> Result<S> build(S state) {
      return new Result<>(outputs, disposals, rejections, state);
    }
  }

  public static long[] offsets(List<? extends InputRecord> records) {
    return records.stream().mapToLong(InputRecord::offset).sorted().toArray();
  }
}
