package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.stage.Batch;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The simulation runs on a second thread, which blocks in the stage. The test reads the report. */
@Timeout(value = 1, unit = TimeUnit.MINUTES)
class LongCallsTest {

  private final CountDownLatch isBlocked = new CountDownLatch(1);
  private final CompletableFuture<Void> isReleased = new CompletableFuture<>();
  private final CompletableFuture<SimulatedWorker> started = new CompletableFuture<>();

  @Test
  void aLongCallIsReportedWithItsAgeAndPlaceAndLoggedOnce() throws Exception {
    var scenario = Scenario.of(new Printer(false), "a");
    var run = runUntilBlocked(scenario);
    var worker = started.get();

    runLoop(scenario, worker, 9);
    assertThat(longCall(worker)).isEmpty();
    runLoop(scenario, worker, 81);

    assertThat(longCall(worker).orElseThrow())
        .startsWith("the stage's call with 1 record(s) from offset 0 of in-0 has run for 1m30s,")
        .contains("LongCallsTest$Printer.print:");
    assertThat(worker.loggedLongCalls)
        .singleElement()
        .satisfies(
            logged ->
                assertThat(logged.stack())
                    .extracting(StackTraceElement::getMethodName)
                    .containsSubsequence("print", "process"));
    isReleased.complete(null);
    run.get();
    assertThat(longCall(worker)).isEmpty();
    assertThat(scenario.outputs()).containsExactly("a");
  }

  @Test
  void aBlockedLoopIsReportedWithItsPlace() throws Exception {
    var scenario = Scenario.of(new Printer(true), "a");
    var run = runUntilBlocked(scenario);
    var worker = started.get();

    assertThat(longCall(worker)).isEmpty();
    scenario.kafka.advanceTime(Duration.ofSeconds(15));

    assertThat(longCall(worker).orElseThrow())
        .startsWith("the loop's call has run for 15s,")
        .contains("LongCallsTest$Printer.print:");
    isReleased.complete(null);
    run.get();
    assertThat(longCall(worker)).isEmpty();
  }

  private CompletableFuture<Void> runUntilBlocked(Scenario scenario) throws InterruptedException {
    var run =
        CompletableFuture.runAsync(
            () -> {
              started.complete(scenario.start("pod"));
              scenario.runUntilNoLag();
              scenario.runFor(Duration.ofSeconds(1));
            });
    isBlocked.await();
    return run;
  }

  private static void runLoop(Scenario scenario, SimulatedWorker worker, int seconds) {
    for (int second = 0; second < seconds; second++) {
      scenario.kafka.advanceTime(Duration.ofSeconds(1));
      worker.runLoopOnce();
    }
  }

  private static Optional<String> longCall(SimulatedWorker worker) {
    var diagnostics = worker.processingLoop.report().diagnostics();
    return diagnostics.problem(WorkerProblem.Kind.LONG_CALL).map(WorkerProblem::detail);
  }

  private final class Printer implements StageProcessor<Void> {

    private final boolean isOnLoopThread;

    Printer(boolean isOnLoopThread) {
      this.isOnLoopThread = isOnLoopThread;
    }

    @Override
    public boolean isNonBlocking() {
      return isOnLoopThread;
    }

    @Override
    public Result<Void> process(Batch batch, Void state) {
      print();
      return CopyProcessor.everything().process(batch, state);
    }

    private void print() {
      isBlocked.countDown();
      isReleased.join();
    }
  }
}
