package io.hamstring.jdbc;

import java.util.ArrayList;
import java.util.List;

/** What a consumer group commits for one partition, while its owners call their sinks. */
final class SimulatedGroup {

  private final List<Payment> log;
  private Progress committed = new Progress(0, 0, List.of());

  /**
   * How far an owner has come.
   *
   * @param next the index of the next record in the log
   */
  private record Progress(int next, long deliveredOffset, List<Long> deadLetters) {}

  SimulatedGroup(List<Payment> log) {
    this.log = log;
  }

  boolean isDone() {
    return committed.next() == log.size();
  }

  List<Long> deadLetters() {
    return committed.deadLetters();
  }

  Owner assignTo(JdbcSink sink) {
    return new Owner(sink);
  }

  /** A worker that gives up each record that fails. */
  final class Owner {

    private final JdbcSink sink;
    private Progress known = committed;
    private Progress processed = committed;

    private Owner(JdbcSink sink) {
      this.sink = sink;
    }

    void process(int size) throws Exception {
      var records = log.subList(processed.next(), Math.min(log.size(), processed.next() + size));
      if (records.isEmpty()) {
        return;
      }
      long offset = known.next() == 0 ? 0 : log.get(known.next() - 1).offset() + 1;
      var position = Payment.position(offset, known.deliveredOffset());
      var partial = sink.processUntilFailure(Payment.batch(position, records), null);
      if (partial.failure() != null && records.size() > 1) {
        process(records.size() / 2);
        return;
      }
      var deadLetters = new ArrayList<>(processed.deadLetters());
      deadLetters.addAll(JdbcSinkContract.rejected(partial.result()));
      int count = partial.records();
      if (partial.failure() != null) {
        deadLetters.add(records.get(count++).offset());
      }
      long delivered =
          JdbcSinkContract.delivered(partial.result()).stream()
              .mapToLong(last -> last + 1)
              .max()
              .orElse(processed.deliveredOffset());
      processed = new Progress(processed.next() + count, delivered, deadLetters);
    }

    void commit() {
      committed = processed;
      known = processed;
    }
  }
}
