package io.hamstring.stage;

import java.util.List;

/**
 * Wraps each per-record call, for example in a tracing span. Not used by stages that process whole
 * batches. Implementations must be thread-safe.
 */
@FunctionalInterface
public interface RecordObserver {

  /** A no-op observer. Stages bypass this instance and invoke the processor directly. */
  RecordObserver NONE = (_, call) -> call.run(List.of());

  /** A processor invocation for one record. */
  @FunctionalInterface
  interface Call {

    /**
     * Processes the record.
     *
     * @param traceHeaders headers for the record's outputs, which override the input's {@link
     *     TraceHeaders} with the same names
     */
    void run(List<RecordHeader> traceHeaders) throws Exception;
  }

  /** Runs {@code call} once on the current thread and propagates any exception. */
  void observe(InputRecord record, Call call) throws Exception;
}
