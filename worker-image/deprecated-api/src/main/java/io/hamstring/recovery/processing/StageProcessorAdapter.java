package io.hamstring.recovery.processing;

import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.RecordWithoutOutput;
import io.hamstring.stage.RejectedRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Adapts a processor written against this deprecated package to the stage API.
 *
 * @deprecated Use {@code io.hamstring.stage.StageProcessor}.
 */
@Deprecated
public record StageProcessorAdapter<S>(StageProcessor<S> processor)
    implements io.hamstring.stage.StageProcessor<S> {

  @Override
  public io.hamstring.stage.Result<S> process(io.hamstring.stage.Batch batch, S state)
      throws Exception {
    var records = batch.records().stream().map(AdaptedRecord::new).toList();
    try {
      return translate(
          processor.process(new Batch(records.get(0).partition(), records, batch.topicId()), state),
          batch);
    } catch (ProcessorUnavailableException unavailable) {
      throw new io.hamstring.stage.ProcessorUnavailableException(
          unavailable.getMessage(), unavailable);
    }
  }

  private io.hamstring.stage.Result<S> translate(Result<S> result, io.hamstring.stage.Batch batch) {
    // Match records by offset, because a stage may wrap the records that it was given.
    var byOffset = new HashMap<Long, io.hamstring.stage.InputRecord>();
    batch.records().forEach(record -> byOffset.put(record.offset(), record));
    Function<InputRecord, io.hamstring.stage.InputRecord> original =
        record ->
            Objects.requireNonNull(
                byOffset.get(record.offset()), "the result names a record of another batch");
    return new io.hamstring.stage.Result<>(
        result.outputs().stream().map(output -> translate(output, original)).toList(),
        result.disposals().stream()
            .map(
                each ->
                    new RecordWithoutOutput(
                        original.apply(each.record()),
                        RecordOutcome.valueOf(each.disposition().name()),
                        each.rule()))
            .toList(),
        result.rejections().stream()
            .map(each -> new RejectedRecord(original.apply(each.record()), each.reason()))
            .toList(),
        result.state());
  }

  private static io.hamstring.stage.OutputRecord translate(
      OutputRecord output, Function<InputRecord, io.hamstring.stage.InputRecord> original) {
    return new io.hamstring.stage.OutputRecord(
            output.topic(),
            output.key(),
            output.value(),
            output.headers().stream()
                .map(header -> new io.hamstring.stage.RecordHeader(header.name(), header.value()))
                .toList(),
            output.sources().stream().map(original).toList(),
            output.ordinal(),
            output.lookBack())
        .withTimestamp(io.hamstring.stage.OutputRecord.TIME_OF_WRITING);
  }

  @Override
  public void prepare()
      throws io.hamstring.stage.ProcessorUnavailableException, InterruptedException {
    try {
      processor.prepare();
    } catch (ProcessorUnavailableException unavailable) {
      throw new io.hamstring.stage.ProcessorUnavailableException(
          unavailable.getMessage(), unavailable);
    }
  }

  @Override
  public S initialState() {
    return processor.initialState();
  }

  @Override
  public int lookBack() {
    return processor.lookBack();
  }

  @Override
  public boolean writesOutsideKafka() {
    return processor.effectsLeaveKafka();
  }

  @Override
  public boolean isNonBlocking() {
    return processor.isBounded();
  }

  @Override
  public Optional<Integer> batchSize() {
    return Optional.ofNullable(processor.ownBounds().size());
  }

  @Override
  public Optional<Duration> batchTimeout() {
    return Optional.ofNullable(processor.ownBounds().timeout());
  }

  @Override
  public Optional<String> unreadyReason() {
    return processor.whyUnready();
  }

  @Override
  public void close() {
    processor.close();
  }

  private record AdaptedRecord(io.hamstring.stage.InputRecord record) implements InputRecord {

    @Override
    public Partition partition() {
      return new Partition(record.partition().topic(), record.partition().number());
    }

    @Override
    public List<RecordHeader> headers() {
      return record.headers().stream()
          .map(header -> new RecordHeader(header.name(), header.value()))
          .toList();
    }

    @Override
    public byte[] header(String name) {
      return record.header(name);
    }

    @Override
    public long offset() {
      return record.offset();
    }

    @Override
    public int leaderEpoch() {
      return record.leaderEpoch();
    }

    @Override
    public long timestamp() {
      return record.timestamp();
    }

    @Override
    public byte[] key() {
      return record.key();
    }

    @Override
    public byte[] value() {
      return record.value();
    }

    @Override
    public int size() {
      return record.size();
    }
  }
}
