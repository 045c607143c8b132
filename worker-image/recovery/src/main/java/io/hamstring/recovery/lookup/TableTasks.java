package io.hamstring.recovery.lookup;

import io.hamstring.recovery.client.TableClient;
import io.hamstring.recovery.context.LoopContext;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Runs the checks and reads of all lookup tables in batches, so that neither the requests nor the
 * threads grow with the number of tables. Used by the loop thread only.
 *
 * <p>Tables whose latest check has failed are checked in a batch of their own, so that the other
 * tables do not wait for their timeouts.
 */
final class TableTasks {

  private final List<TableFollower> tables;
  private final LoopContext context;
  private final Runnable onChange;

  private boolean isReading;
  private boolean hasWokenRead;

  /**
   * @param onChange runs on the loop thread after each batch
   */
  TableTasks(List<TableFollower> tables, LoopContext context, Runnable onChange) {
    this.tables = tables;
    this.context = context;
    this.onChange = onChange;
  }

  /**
   * Starts each batch of checks that is due for one of its tables.
   *
   * @param poll the number of the latest poll that the feeders have cleared
   */
  void checkIfDue(long poll, long now) {
    checkIfDue(false, poll, now);
    checkIfDue(true, poll, now);
  }

  private void checkIfDue(boolean haveFailed, long poll, long now) {
    if (nanosUntilCheck(haveFailed, poll, now) <= 0) {
      var entries =
          tables.stream()
              .filter(table -> table.hasFailedCheck() == haveFailed)
              .map(table -> table.startCheck(poll, now))
              .toList();
      submit(() -> new CheckBatch(client(), entries).run(now));
    }
  }

  /** The time until the next batch of checks is due, or {@code Long.MAX_VALUE}. */
  long nanosUntilCheck(long poll, long now) {
    return Math.min(nanosUntilCheck(false, poll, now), nanosUntilCheck(true, poll, now));
  }

  private long nanosUntilCheck(boolean haveFailed, long poll, long now) {
    long due = Long.MAX_VALUE;
    for (var table : tables) {
      if (table.hasFailedCheck() == haveFailed) {
        if (table.isChecking()) {
          return Long.MAX_VALUE;
        }
        due = Math.min(due, table.nanosUntilCheck(poll, now));
      }
    }
    return due;
  }

  /**
   * Starts a turn of these tables. If other tables are being read, it ends their turn instead, so
   * that the next one includes all.
   *
   * @param maxBytes the memory that a table can use
   */
  void read(List<TableFollower> due, ToLongFunction<TableFollower> maxBytes) {
    if (due.isEmpty() || hasWokenRead) {
      return;
    }
    if (isReading) {
      hasWokenRead = true;
      client().wakeUp();
      return;
    }
    isReading = true;
    var entries = due.stream().map(table -> table.startTurn(maxBytes.applyAsLong(table))).toList();
    submit(
        () -> {
          var delivery = new ReadBatch(client(), entries).run();
          return () -> {
            isReading = false;
            hasWokenRead = false;
            delivery.run();
          };
        });
  }

  /** Runs a batch in the background, and the action that it returns on the loop thread. */
  private void submit(Supplier<Runnable> batch) {
    context.submitLookup(
        () -> {
          var delivery = batch.get();
          context.post(
              () -> {
                delivery.run();
                onChange.run();
              });
        });
  }

  private TableClient client() {
    return tables.getFirst().source.client();
  }

  void close() {
    tables.forEach(TableFollower::close);
    if (!tables.isEmpty()) {
      client().close();
    }
  }
}
