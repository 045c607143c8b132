package io.hamstring.kafka.matrix;

import io.hamstring.contract.report.WorkerReport;
import java.nio.file.Path;
import java.util.Map;

/** A running program with the library, as a test in another class loader sees it. */
public interface Program extends AutoCloseable {
  record Settings(
      String servers,
      String group,
      String input,
      String output,
      Map<String, String> client,
      Path folder) {}

  /** Fails if the program has stopped. */
  WorkerReport report();

  /** Runs the fault on the producer's network thread, when the next output is acknowledged. */
  void atNextAcknowledgement(Runnable fault);

  @Override
  void close();
}
