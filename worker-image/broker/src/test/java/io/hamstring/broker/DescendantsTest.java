package io.hamstring.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DescendantsTest {

  /** The JDK's HTTP client delivers its responses in the common pool. */
  @Test
  void periodicScansDoNotOccupyTheCommonPool() {
    var caller = Thread.currentThread();
    var scanner = new CompletableFuture<Thread>();
    var root =
        (ProcessHandle)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ProcessHandle.class},
                (_, method, _) -> {
                  if (method.getName().equals("isAlive")) {
                    return !scanner.isDone();
                  }
                  if (Thread.currentThread() != caller) {
                    scanner.complete(Thread.currentThread());
                  }
                  return Stream.empty();
                });

    new Descendants(root).scanUntilExit();

    assertThat(scanner)
        .succeedsWithin(Duration.ofMinutes(1))
        .isNotInstanceOf(ForkJoinWorkerThread.class);
  }
}
