package io.hamstring.e2e;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Lets a class with concurrent tests run alone, also among the other JVMs of the build. Its workers
 * keep dozens of threads busy. Linux can give a whole container the share of one such thread, and a
 * worker in it then needs minutes to start.
 */
public final class SharedCores implements BeforeAllCallback {

  private static final Path LOCK_FILE = Path.of("target/cores.lock");

  /** A JVM can hold only one lock on a file. */
  private static final Semaphore TURN = new Semaphore(1);

  @Override
  public void beforeAll(ExtensionContext context) throws IOException, InterruptedException {
    if (!context.getEnclosingTestClasses().isEmpty()) {
      return;
    }
    // After the class, JUnit closes these values in reverse order.
    var store = context.getStore(Namespace.create(SharedCores.class));
    TURN.acquire();
    store.put("turn", (AutoCloseable) TURN::release);
    var file = FileChannel.open(LOCK_FILE, CREATE, READ, WRITE);
    store.put("file", file);
    boolean isShared = context.getExecutionMode() != ExecutionMode.CONCURRENT;
    file.lock(0, Long.MAX_VALUE, isShared);
  }
}
