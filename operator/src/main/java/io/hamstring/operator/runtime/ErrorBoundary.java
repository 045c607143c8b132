package io.hamstring.operator.runtime;

import io.hamstring.operator.telemetry.PipelineKey;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Confines an unexpected error to the pipeline that caused it, on threads that all pipelines share.
 * The error is logged and counted.
 */
public final class ErrorBoundary {

  private static final Logger LOG = LoggerFactory.getLogger(ErrorBoundary.class);

  private static final ConcurrentMap<String, Long> COUNTS = new ConcurrentHashMap<>();

  private ErrorBoundary() {}

  /** The error counts since the process started, by simple class name. */
  public static Map<String, Long> counts() {
    return Map.copyOf(COUNTS);
  }

  /**
   * Returns the result of {@code work}, or the result of {@code fallback} if {@code work} throws.
   */
  public static <T> T call(
      PipelineKey pipeline, Supplier<T> work, Function<Throwable, T> fallback) {
    try {
      return work.get();
    } catch (RuntimeException
        | LinkageError
        | StackOverflowError
        | AssertionError
        | ServiceConfigurationError bug) {
      COUNTS.merge(bug.getClass().getSimpleName(), 1L, Long::sum);
      LOG.atError()
          .addKeyValue("namespace", pipeline.namespace())
          .addKeyValue("pipeline", pipeline.name())
          .setCause(bug)
          .log(
              "an unexpected error interrupted the check of a pipeline; its workers continue, and"
                  + " the operator checks it again");
      return fallback.apply(bug);
    }
  }

  /** The result of the work; empty after an error. */
  public static <T> Optional<T> attempt(PipelineKey pipeline, Supplier<T> work) {
    return call(pipeline, () -> Optional.of(work.get()), _ -> Optional.empty());
  }

  /** Runs work that has no result. An error is only logged and counted. */
  public static void run(PipelineKey pipeline, Runnable work) {
    attempt(
        pipeline,
        () -> {
          work.run();
          return true;
        });
  }
}
