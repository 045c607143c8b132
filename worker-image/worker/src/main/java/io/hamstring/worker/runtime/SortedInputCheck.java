package io.hamstring.worker.runtime;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.partition.SortedInput;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.internal.DueProcessor;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Keeps a stage with timers out of its group until {@code sort} stages write all its inputs. The
 * worker retries instead of exiting, because a pod can start before it sees an updated chain.
 */
record SortedInputCheck(List<String> inputs, Supplier<Optional<TimeChain>> chains) {

  /**
   * Checks a prepared processor, because a sidecar announces its timers only then.
   *
   * @throws KafkaCallException if the stage has timers and an input that is not sorted
   */
  void require(StageProcessor<?> processor) {
    if (DueProcessor.of(processor).filter(DueProcessor::firesTimers).isEmpty()) {
      return;
    }
    var chain = chains.get().orElse(TimeChain.NONE);
    for (var topic : inputs) {
      if (!chain.isSorted(topic)) {
        throw ProblemCode.UNSORTED_INPUT.attachTo(
            new KafkaCallException(
                FailureKind.PROCESSOR_UNAVAILABLE, SortedInput.describeUnsorted(topic), null));
      }
    }
  }
}
