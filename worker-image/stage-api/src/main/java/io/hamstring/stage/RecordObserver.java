package io.hamstring.stage;

import java.util.List;

/**
 * Surrounds each call for a single record, for example with a span. Stages that take whole batches
 * do not use it. It is called on several threads at once.
 */
@FunctionalInterface
public interface RecordObserver {

  /** Observes nothing. Stages recognize it, and call their code directly. */
  RecordObserver NONE = (record, call) -> call.run(List.of());

  /** The stage's work for one record. */
  @FunctionalInterface
  interface Call {

    /**
     * Processes the record.
     *
     * @param traceHeaders for its outputs; they replace the input's {@link TraceHeaders} of the
     *     same names
     */
    void run(List<RecordHeader> traceHeaders) throws Exception;
  }

  /** Runs {@code call} once on this thread, and throws what it throws. */
  void observe(InputRecord record, Call call) throws Exception;
}
