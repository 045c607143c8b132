package io.hamstring.contract.batch;

import java.time.Duration;

/**
 * The size and the timeout of a batch; each may be null.
 *
 * @deprecated Use {@code io.hamstring.stage.StageProcessor.batchSize()} and {@code batchTimeout()}.
 */
@Deprecated
public record BatchBounds(Integer size, Duration timeout) {

  public static final BatchBounds NONE = new BatchBounds(null, null);

  public BatchBounds {
    if (size != null && size < 1) {
      throw new IllegalArgumentException("batch size must be at least 1, was " + size);
    }
    if (timeout != null && timeout.isNegative()) {
      throw new IllegalArgumentException("batch timeout must not be negative, was " + timeout);
    }
  }

  public BatchBounds overriddenBy(BatchBounds higher) {
    return new BatchBounds(
        higher.size != null ? higher.size : size,
        higher.timeout != null ? higher.timeout : timeout);
  }
}
