package io.hamstring.recovery.processing;

import io.hamstring.contract.batch.BatchBounds;
import java.util.Optional;

/**
 * Processes the records of a stage in batches.
 *
 * @deprecated Use {@code io.hamstring.stage.StageProcessor}.
 */
@Deprecated
public interface StageProcessor<S> extends AutoCloseable {

  Result<S> process(Batch batch, S state) throws Exception;

  default S initialState() {
    return null;
  }

  default int lookBack() {
    return 0;
  }

  default boolean effectsLeaveKafka() {
    return false;
  }

  default boolean isBounded() {
    return false;
  }

  default BatchBounds ownBounds() {
    return BatchBounds.NONE;
  }

  default Optional<String> whyUnready() {
    return Optional.empty();
  }

  default void prepare() throws ProcessorUnavailableException, InterruptedException {}

  @Override
  default void close() {}
}
