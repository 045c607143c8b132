package io.hamstring.stage;

import io.hamstring.stage.internal.OutputArrays;
import io.hamstring.stage.internal.StageCall;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/**
 * The result of processing a batch. Each input record must be the source of an output record, or be
 * listed as a record without output or as a rejected record.
 *
 * @param state state of the partition after this batch; null if the stage keeps no state
 */
public record Result<S>(
    List<OutputRecord> outputs,
    List<RecordWithoutOutput> recordsWithoutOutput,
    List<RejectedRecord> rejectedRecords,
    S state) {

  public Result {
    requireNoNull(outputs, "output records");
    requireNoNull(recordsWithoutOutput, "records without output");
    requireNoNull(rejectedRecords, "rejected records");
  }

  private static void requireNoNull(List<?> list, String content) {
    if (list == null) {
      throw new IllegalArgumentException("the result's list of " + content + " is null");
    }
    for (var element : list) {
      if (element == null) {
        throw new IllegalArgumentException("the result's list of " + content + " contains null");
      }
    }
  }

  /**
   * Builds a result and numbers its output records. It copies keys, values and headers, so a stage
   * may reuse its arrays. It is valid until the call that builds the result returns.
   */
  public static final class Builder {

    /** The default batch has 50 records; a smaller list would have to grow several times. */
    private static final int FIRST_CAPACITY = 64;

    private final List<OutputRecord> outputs = new ArrayList<>(FIRST_CAPACITY);
    private final List<RecordWithoutOutput> recordsWithoutOutput = new ArrayList<>();
    private final List<RejectedRecord> rejectedRecords = new ArrayList<>();
    private final OrdinalCounter ordinalCounter = new OrdinalCounter(outputs);
    private byte[] latestValue;
    private volatile StageCall call = StageCall.NONE;

    public Builder output(String topic, byte[] key, byte[] value, InputRecord source) {
      return output(topic, key, value, List.of(), source);
    }

    public Builder output(
        String topic, byte[] key, byte[] value, List<RecordHeader> headers, InputRecord source) {
      if (!call.accepts(StageCall.SEND, source)) {
        return this;
      }
      return outputWithoutCopy(
          topic,
          OutputArrays.copy(key, source),
          copyOfValue(value, source),
          OutputArrays.copy(headers, source),
          source);
    }

    /** A value that goes to several topics is kept only once. */
    private byte[] copyOfValue(byte[] value, InputRecord source) {
      var previous =
          value == latestValue && !outputs.isEmpty() ? outputs.get(latest()).value() : null;
      latestValue = value;
      return previous != null && Arrays.equals(previous, value)
          ? previous
          : OutputArrays.copy(value, source);
    }

    /** Adds an output whose arrays nobody changes. */
    Builder outputWithoutCopy(
        String topic, byte[] key, byte[] value, List<RecordHeader> headers, InputRecord source) {
      int ordinal = ordinalCounter.next(source);
      outputs.add(new OutputRecord(topic, key, value, headers, source, ordinal));
      return this;
    }

    /**
     * @param sources input records in ascending order, at least one
     * @param lookBack offsets of earlier records whose content it repeats, in ascending order
     */
    public Builder output(
        String topic,
        byte[] key,
        byte[] value,
        List<RecordHeader> headers,
        List<? extends InputRecord> sources,
        long[] lookBack) {
      if (sources.isEmpty()) {
        throw new IllegalArgumentException(
            "an output record for " + topic + " needs at least one source");
      }
      var first = sources.get(0);
      if (!call.accepts(StageCall.SEND, first)) {
        return this;
      }
      int ordinal = ordinalCounter.next(sources);
      outputs.add(
          new OutputRecord(
              topic,
              OutputArrays.copy(key, first),
              copyOfValue(value, first),
              OutputArrays.copy(headers, first),
              sources,
              ordinal,
              lookBack));
      return this;
    }

    /** Sets the timestamp of the latest output record, see {@link OutputRecord#timestamp()}. */
    public Builder timestamp(long millis) {
      if (call.accepts(StageCall.SEND)) {
        outputs.set(latest(), outputs.get(latest()).withTimestamp(millis));
      }
      return this;
    }

    /** Sets the partition to which the latest output record is written. */
    public Builder partition(int number) {
      if (call.accepts(StageCall.SEND)) {
        outputs.set(latest(), outputs.get(latest()).withPartition(number));
      }
      return this;
    }

    private int latest() {
      if (outputs.isEmpty()) {
        throw new IllegalStateException("there is no output record yet");
      }
      return outputs.size() - 1;
    }

    /**
     * Adds an input record that has no output record.
     *
     * @param rule the rule that decided, short and stable; it appears in the audit topic
     */
    public Builder withoutOutput(InputRecord record, RecordOutcome outcome, String rule) {
      if (call.accepts("drop a record", record)) {
        recordsWithoutOutput.add(new RecordWithoutOutput(record, outcome, rule));
      }
      return this;
    }

    /**
     * Adds an input record that can never be processed. Its outputs are discarded, except those
     * that also have a source that is not rejected.
     */
    public Builder reject(InputRecord record, String reason) {
      return reject(record, reason, null);
    }

    /** The same with an exception, whose type and stack trace the dead letter gets. */
    public Builder reject(InputRecord record, String reason, Throwable cause) {
      if (call.accepts(StageCall.REJECT, record)) {
        rejectedRecords.add(new RejectedRecord(record, reason, cause));
      }
      return this;
    }

    /** See {@link StageCall#accepts(String, InputRecord)}. */
    boolean accepts(String action, InputRecord record) {
      return call.accepts(action, record);
    }

    /** Removes what was added for the latest input record. */
    void discard(InputRecord record) {
      while (!outputs.isEmpty() && outputs.get(latest()).source() == record) {
        outputs.remove(latest());
      }
      while (!rejectedRecords.isEmpty()
          && rejectedRecords.get(rejectedRecords.size() - 1).record() == record) {
        rejectedRecords.remove(rejectedRecords.size() - 1);
      }
    }

    /** The result of a stage that keeps no state. */
    public Result<Void> build() {
      return build(null);
    }

    /** The result with the next state of the partition. */
    public <S> Result<S> build(S state) {
      if (call == StageCall.NONE) {
        call = StageCall.current();
      }
      if (!rejectedRecords.isEmpty()) {
        discardOutputsOfRejectedRecords();
      }
      return new Result<>(outputs, recordsWithoutOutput, rejectedRecords, state);
    }

    private void discardOutputsOfRejectedRecords() {
      var rejected = new HashSet<InputRecord>();
      rejectedRecords.forEach(rejection -> rejected.add(rejection.record()));
      outputs.removeIf(output -> rejected.containsAll(output.sources()));
    }
  }

  /**
   * Numbers the output records of each input record of a batch. Output records with a single source
   * that come in order need no map and no extra object.
   *
   * <p>It gets the list of output records so far; the caller adds each record after it got its
   * ordinal.
   */
  static final class OrdinalCounter {

    private final List<OutputRecord> outputs;
    private long latestOffset = -1;
    private int latestOrdinal;

    /** The next ordinal by offset; null until a source is used out of order or with others. */
    private Map<Long, Integer> nextOrdinals;

    OrdinalCounter(List<OutputRecord> outputs) {
      this.outputs = outputs;
    }

    /** The ordinal of the next output record whose only source is {@code source}. */
    int next(InputRecord source) {
      long offset = source.offset();
      if (nextOrdinals != null || offset < latestOffset) {
        return next(List.of(source));
      }
      latestOrdinal = offset == latestOffset ? latestOrdinal + 1 : 0;
      latestOffset = offset;
      return latestOrdinal;
    }

    /** The ordinal of the next output record of {@code sources}: one that none of them has used. */
    int next(List<? extends InputRecord> sources) {
      if (nextOrdinals == null) {
        nextOrdinals = new HashMap<>();
        outputs.forEach(output -> count(output.sources(), output.ordinal()));
      }
      int ordinal = 0;
      for (var source : sources) {
        ordinal = Math.max(ordinal, nextOrdinals.getOrDefault(source.offset(), 0));
      }
      count(sources, ordinal);
      return ordinal;
    }

    private void count(List<? extends InputRecord> sources, int ordinal) {
      sources.forEach(source -> nextOrdinals.put(source.offset(), ordinal + 1));
    }
  }

  /** The offsets of records in ascending order. */
  public static long[] offsets(List<? extends InputRecord> records) {
    var offsets = new long[records.size()];
    for (int i = 0; i < offsets.length; i++) {
      offsets[i] = records.get(i).offset();
    }
    Arrays.sort(offsets);
    return offsets;
  }
}
