package io.hamstring.e2e.scale;

import io.hamstring.e2e.scale.OperatorProcess.Sample;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;

/** Grows a fleet, restarts the operator and kills workers, and reports what each step costs. */
final class FleetBenchmark {

  private static final Duration SCRAPE_INTERVAL = Duration.ofSeconds(5);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);
  private static final Duration STEADY_TIME = Duration.ofSeconds(10);
  private static final int EDITS = 100;

  /**
   * The time limit for fencing a dead worker. It is a tenth of Kafka's default session timeout of
   * 45 seconds, after which a broker removes a dead worker without fencing.
   */
  private static final int MAX_FENCING_MILLIS = 4_500;

  /**
   * The time limit for an operator restart. A restarted operator keeps a pipeline's previous
   * conditions for this long while it waits for its first poll of that pipeline.
   */
  private static final int MAX_RESTART_SECONDS = 300;

  private final FleetOptions options;
  private final SimulatedFleet fleet;
  private final Admin admin;
  private final PrintStream out;
  private final FleetLimits limits;
  private OperatorProcess operator;

  FleetBenchmark(FleetOptions options, SimulatedFleet fleet, Admin admin, PrintStream out) {
    this.options = options;
    this.fleet = fleet;
    this.admin = admin;
    this.out = out;
    limits = new FleetLimits(out);
  }

  void run() throws IOException {
    operator = OperatorProcess.await(fleet.client(), 0);
    out.println("no pipelines: " + operator.size());
    operator.logCollections();
    grow();
    hold();
    var pauses = operator.pauseMillis();
    out.printf(
        Locale.ROOT,
        "collector: %d pauses, %.1f s in total, the longest %.0f ms%n",
        pauses.getCount(),
        pauses.getSum() / 1000,
        pauses.getMax());
    // Allow a fixed 1,000 threads, plus two per Kafka user, because the operator needs two Kafka
    // clients per user. The check of a new pipeline's intermediate topics starts up to two more,
    // once.
    // An operator that started a thread per request would far exceed this limit.
    limits.check(
        "started threads",
        operator.startedThreads(),
        1_000 + 2 * clients() + 2 * options.pipelines);
    limits.check(
        "heap after a collection, MiB", operator.liveHeapMebibytes(), 64 + options.pipelines);
    if (options.profile != null) {
      operator.writeProfile(options.profile);
    }
    restart();
    var millis = fleet.servers().killable().stream().map(this::millisUntilFenced).toList();
    out.println("from a closed connection to the fenced worker, ms: " + millis);
    long slowest = Collections.max(millis);
    limits.check("slowest fencing, ms", slowest, MAX_FENCING_MILLIS);
    // Also print the worst case, in which fencing coincides with the longest GC pause. So few
    // workers are killed that this rarely happens in a run.
    out.printf(
        Locale.ROOT, "slowest fencing plus longest pause: %.0f ms%n", slowest + pauses.getMax());
    out.println("at the end: " + operator.size());
    edit();
    limits.requireAllMet();
  }

  private void edit() throws IOException {
    out.println("before the edits: " + operator.reconciliations());
    var edits = new ArrayList<TimedEdit>();
    for (int number = 0; number < EDITS; number++) {
      edits.add(TimedEdit.run(number, options.pipelines, fleet, operator));
    }
    out.println("after the edits: " + operator.reconciliations());
    edits.sort(Comparator.comparingLong(TimedEdit::millis).reversed());
    out.println("median " + edits.get(EDITS / 2).describe());
    edits.stream().limit(3).forEach(edit -> out.println("slow " + edit.describe()));
    limits.check("from an edit to its Deployment, slowest, ms", edits.getFirst().millis(), 5_000);
  }

  private void grow() {
    for (int from = 0; from < options.pipelines; from += options.step) {
      int to = Math.min(options.pipelines, from + options.step);
      long began = System.nanoTime();
      var before = operator.sample();
      fleet.add(from, to);
      var ready = await(to + " ready pipelines", sample -> sample.ready() == to);
      long seconds = since(began).toSeconds();
      var steady = steadyAfter(ready);
      double perPoll = steady.cpuPerPollSince(ready);
      double cpu = ready.cpuSeconds() - before.cpuSeconds();
      double polls = ready.polls() - before.polls();
      out.printf(
          Locale.ROOT,
          "%d pipelines: ready after %d s, %d healthy; CPU %.1f s%s; %s%n",
          to,
          seconds,
          steady.healthy(),
          cpu,
          // Also print the CPU time without polling, unless the admin client is shared. A shared
          // client polls all pipelines at once, so a poll has no constant cost to subtract.
          options.hasSharedAdmin ? "" : withoutPolls(cpu, polls, perPoll),
          operator.size());
    }
  }

  private static String withoutPolls(double cpu, double polls, double perPoll) {
    return String.format(
        Locale.ROOT,
        ", or %.1f s without %.0f polls of %.1f ms",
        cpu - polls * perPoll,
        polls,
        1000 * perPoll);
  }

  private Sample steadyAfter(Sample start) {
    Waiting.pause(STEADY_TIME);
    return await("a poll", sample -> sample.polls() > start.polls());
  }

  private void hold() {
    long allReady = System.nanoTime();
    var first = await("healthy pipelines", this::isHealthy);
    limits.check("from ready to healthy, s", since(allReady).toSeconds(), 60);
    long began = System.nanoTime();
    var last = first;
    int fewestHealthy = first.healthy();
    do {
      last = steadyAfter(last);
      fewestHealthy = Math.min(fewestHealthy, last.healthy());
    } while (since(began).toSeconds() < options.holdSeconds);
    double seconds = since(began).toMillis() / 1000.0;
    out.printf(
        Locale.ROOT,
        "after %.0f s: %d healthy; %.2f cores; each is polled every %.1f s; %s%n",
        seconds,
        last.healthy(),
        (last.cpuSeconds() - first.cpuSeconds()) / seconds,
        seconds * clients() / (last.polls() - first.polls()),
        operator.size());
    limits.check("one poll, s", last.secondsPerPollSince(first), 10);
    limits.check("unhealthy pipelines in the worst sample", options.pipelines - fewestHealthy, 0);
  }

  private boolean isHealthy(Sample sample) {
    return sample.healthy() == options.pipelines;
  }

  private int clients() {
    return options.hasSharedAdmin ? 1 : options.pipelines;
  }

  private void restart() throws IOException {
    long began = System.nanoTime();
    var old = operator.process().handle();
    old.destroy();
    Waiting.until("the end of the operator", CHECK_INTERVAL, () -> !old.isAlive());
    fleet.servers().onOperatorEnded();
    operator = OperatorProcess.await(fleet.client(), 1);
    operator.logCollections();
    var ready =
        await("ready pipelines after the restart", sample -> sample.ready() == options.pipelines);
    long seconds = since(began).toSeconds();
    var polled =
        await(
            "two more polls of each pipeline",
            sample -> sample.polls() >= ready.polls() + 2 * clients());
    out.printf(
        "restart: ready after %d s, %d healthy; %s%n", seconds, polled.healthy(), operator.size());
    await("healthy pipelines after the restart", this::isHealthy);
    out.printf(
        "restart: all healthy after at most %d s; no connection to %d workers yet%n",
        since(began).toSeconds(), fleet.servers().unwatchedWorkers());
    // Wait until the operator has connected to the workers that will be killed; a pipeline can be
    // healthy before that. This cluster has no kubelet to report a worker's death, so the operator
    // relies on these connections to detect it.
    Waiting.until(
        "the operator's connections to the workers that will be killed",
        CHECK_INTERVAL,
        () -> fleet.servers().killable().stream().allMatch(fleet.servers()::isWatched));
    limits.check(
        "restart: healthy and connected, s", since(began).toSeconds(), MAX_RESTART_SECONDS);
    limits.check("restart: reconciliations", operator.endedReconciliations(), options.pipelines);
  }

  private Sample await(String what, Predicate<Sample> condition) {
    return Waiting.forValue(
        what, SCRAPE_INTERVAL, () -> Optional.of(operator.sample()).filter(condition));
  }

  private long millisUntilFenced(SimulatedWorker worker) {
    if (hasLeftGroup(worker) || hasFencedProducer(worker)) {
      throw new IllegalStateException(worker.id() + " was fenced while it lived");
    }
    long began = System.nanoTime();
    fleet.servers().kill(worker);
    Waiting.until(
        "the fencing of " + worker.id(),
        Duration.ofMillis(10),
        () -> {
          operator.requireRunning();
          return hasLeftGroup(worker) && hasFencedProducer(worker);
        });
    return since(began).toMillis();
  }

  private boolean hasLeftGroup(SimulatedWorker worker) {
    var groups = admin.describeConsumerGroups(List.of(worker.group())).all();
    return groups
        .toCompletionStage()
        .toCompletableFuture()
        .join()
        .get(worker.group())
        .members()
        .isEmpty();
  }

  /**
   * Whether the worker was fenced. A simulated worker has no producer, so its transactional ID
   * exists in Kafka only after fencing.
   */
  private boolean hasFencedProducer(SimulatedWorker worker) {
    var found = admin.describeTransactions(List.of(worker.id().transactionalId())).all();
    return found
        .toCompletionStage()
        .handle((_, failure) -> failure == null)
        .toCompletableFuture()
        .join();
  }

  private static Duration since(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos);
  }
}
