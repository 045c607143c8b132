package io.hamstring.e2e.drill;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.StageContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A test stage that copies records and injects faults. A fault is active while a file with its name
 * exists in the {@code config.faults} directory:
 *
 * <ul>
 *   <li>{@code delay}: each record takes the number of milliseconds in the file.
 *   <li>{@code cost}: like {@code delay}, but the worker's other partitions are blocked meanwhile.
 *   <li>{@code leak}: the stage fills the heap.
 *   <li>{@code reject}: the stage rejects the records of partition 0.
 * </ul>
 *
 * <p>The files {@code leak-once} and {@code reject-once} trigger their fault once.
 */
public final class TroubledStage implements RecordProcessor {

  private static final int LEAKED_BYTES = 1 << 20;
  private static final int PADDING_BYTES = 1000;
  private static final Semaphore CORE = new Semaphore(1, true);

  private final List<byte[]> leaked = new ArrayList<>();
  private Path faults;

  @Override
  public void init(StageContext context) {
    faults = Path.of(context.config().get("faults").toString());
  }

  @Override
  public void process(InputRecord record, RecordOutput output)
      throws IOException, InterruptedException {
    Thread.sleep(millisOf("delay"));
    CORE.acquire();
    try {
      Thread.sleep(millisOf("cost"));
    } finally {
      CORE.release();
    }
    if (has("leak")) {
      while (!Thread.interrupted()) {
        leaked.add(new byte[LEAKED_BYTES]);
      }
    }
    if (record.partition().number() == 0 && has("reject")) {
      output.reject("the test rejects it");
    } else {
      // Random bytes keep the requests large in spite of compression.
      var padding = new byte[PADDING_BYTES];
      ThreadLocalRandom.current().nextBytes(padding);
      output.header("padding", padding).send(record.key(), record.value());
    }
  }

  private boolean has(String fault) throws IOException {
    return Files.exists(faults.resolve(fault))
        || Files.deleteIfExists(faults.resolve(fault + "-once"));
  }

  private long millisOf(String fault) throws IOException {
    try {
      return Long.parseLong(Files.readString(faults.resolve(fault)));
    } catch (NoSuchFileException none) {
      return 0;
    }
  }
}
