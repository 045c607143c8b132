package io.hamstring.recovery.failure;

import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.RecordRejectedException;
import java.util.List;
import java.util.Optional;

/**
 * The producer's {@code max.request.size}. A larger record would abort its transaction. The limit
 * of a topic counts compressed bytes, so only Kafka can check that.
 */
public record OutputLimit(long maxRequestBytes) {

  private static final int DEFAULT_BYTES = 1 << 20;

  /**
   * The least that the producer adds to a record's size, for its own header and that of a batch.
   */
  private static final int OVERHEAD = 85;

  /** A value that is no number, such as a reference to a provider, is left to the producer. */
  public static OutputLimit of(WorkerSettings.Kafka kafka) {
    var value = kafka.producerConfig().getOrDefault("max.request.size", "" + DEFAULT_BYTES).strip();
    return new OutputLimit(value.matches("\\d{1,18}") ? Long.parseLong(value) : Long.MAX_VALUE);
  }

  /**
   * Whether the producer certainly refuses a record whose key, value and headers have this size.
   */
  public boolean isExceededBy(long bytes) {
    return bytes + OVERHEAD > maxRequestBytes;
  }

  /** Why these outputs cannot be sent; empty if none is too large. */
  public Optional<RecordRejectedException> refusalOf(List<OutputRecord> outputs) {
    return outputs.stream()
        .filter(output -> isExceededBy(output.size()))
        .findFirst()
        .map(this::refusal);
  }

  private RecordRejectedException refusal(OutputRecord output) {
    var refusal =
        new RecordRejectedException(
            "output too large: a record for %s needs %d bytes, but the producer's max.request.size is %d; write less, or raise that and the topic's max.message.bytes"
                .formatted(output.topic(), output.size() + OVERHEAD, maxRequestBytes));
    // The user's code has returned, so the frames would say nothing.
    refusal.setStackTrace(new StackTraceElement[0]);
    return refusal;
  }
}
