package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.recovery.runtime.WorkerThreads;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 1, unit = TimeUnit.MINUTES)
class LongTasksTest {

  @AutoClose private final WorkerThreads threads = new WorkerThreads(1);
  private final List<WorkerEvent> logged = new ArrayList<>();
  private final LongTasks longTasks = new LongTasks(threads, logged::add);
  private final CompletableFuture<Void> isBlocked = new CompletableFuture<>();
  private final CompletableFuture<Void> isReleased = new CompletableFuture<>();

  @ParameterizedTest
  @ValueSource(strings = {"transaction", "requests", "restore"})
  void aBlockedTaskIsReportedWithItsAgeAndPlaceAndLoggedOnce(String role) throws Exception {
    executorOf(role).accept(this::block);
    isBlocked.get();
    long start = threads.oldestTask().orElseThrow().startedAt();
    long late = start + TimeUnit.SECONDS.toNanos(90);

    assertThat(longTasks.sample(start + TimeUnit.SECONDS.toNanos(59))).isEmpty();
    var sample = longTasks.sample(late).orElseThrow();
    longTasks.logIfLong(late);
    longTasks.logIfLong(late);

    assertThat(sample.description())
        .startsWith("a call on the thread hamstring-" + role + "-1 has run for 1m30s,")
        .contains("LongTasksTest.block:");
    assertThat(logged).hasSize(1);

    isReleased.complete(null);
    var nextStart = new CompletableFuture<Long>();
    executorOf(role).accept(() -> nextStart.complete(threads.oldestTask().get().startedAt()));
    assertThat(nextStart.get() - start).isPositive();
  }

  private Consumer<Runnable> executorOf(String role) {
    return switch (role) {
      case "transaction" -> threads::submitToProducerThread;
      case "requests" -> threads::submitRequest;
      default -> threads::submitRestore;
    };
  }

  private void block() {
    isBlocked.complete(null);
    isReleased.join();
  }
}
