package io.hamstring.operator.fencing.runtime;

import io.hamstring.contract.report.WorkerReport;
import io.hamstring.operator.fencing.DeadWorker;
import io.hamstring.operator.fencing.FrozenWorkerDetector;
import io.hamstring.operator.fencing.GroupProgress;
import io.hamstring.operator.fencing.ReachableWorker;
import io.hamstring.operator.fencing.StageFencingConfig;
import io.hamstring.operator.fencing.StageSnapshot;
import io.hamstring.operator.fencing.Suspicion;
import io.hamstring.operator.polling.WorkerClient;
import io.hamstring.operator.runtime.ErrorBoundary;
import io.hamstring.operator.runtime.TaskThread;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.StageKey;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Collects the evidence for each stage's {@link FrozenWorkerDetector}. After a missed heartbeat or
 * poll, it queries the suspected worker, other workers and Kafka once a second. It sends no
 * requests while all workers answer. Only the methods of {@link Heartbeats.Listener} may be called
 * on other threads than the fencing thread.
 *
 * <p>Missed polls count because some workers have no heartbeat connection: those behind a service
 * mesh proxy, and those that were lost before this operator became the leader.
 *
 * <p>The number of workers that are checked concurrently is limited, because the checks share a
 * Kafka client with the fencing of dead workers.
 */
final class FrozenWorkerMonitor implements Heartbeats.Listener {

  /**
   * The maximum number of workers that are checked concurrently. It covers two nodes with the
   * default limit of 110 pods; more checks would delay the fencing of dead workers.
   */
  private static final int MAX_SUSPECTS = 256;

  /**
   * How many other workers each check asks. It asks several, because some may be on the same lost
   * node.
   */
  private static final int MAX_WITNESSES = 3;

  /**
   * The timeout for fetching a worker's report. It exceeds the check interval, because even a late
   * response from the suspected worker can clear the suspicion.
   */
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(5);

  /** The monitor's access to the watched stages. */
  interface Stages {

    /** The latest snapshot of a stage; empty if the stage is no longer watched. */
    Optional<StageSnapshot> snapshotOf(StageKey stage);

    CompletionStage<GroupProgress> readProgress(
        StageFencingConfig stage, Set<Partition> partitions);

    void fence(DeadWorker worker);
  }

  private final Stages stages;
  private final TaskThread thread;
  private final Duration checkInterval;
  private final WorkerClient workers = new WorkerClient(REPORT_TIMEOUT);
  private final Set<StageKey> withHeartbeats = ConcurrentHashMap.newKeySet();
  private final Map<StageKey, FrozenWorkerDetector> detectors = new HashMap<>();
  private int suspects;

  FrozenWorkerMonitor(Stages stages, TaskThread fencingThread, Duration checkInterval) {
    this.stages = stages;
    this.thread = fencingThread;
    this.checkInterval = checkInterval;
  }

  void onPolled(StageSnapshot snapshot) {
    var stage = snapshot.stage().key();
    if (snapshot.needsHeartbeats()) {
      withHeartbeats.add(stage);
    } else {
      withHeartbeats.remove(stage);
    }
    if (snapshot.stage().settings().enabled()) {
      detectors
          .computeIfAbsent(stage, _ -> new FrozenWorkerDetector())
          .onPolled(snapshot)
          .forEach(pod -> suspect(snapshot, pod));
    } else {
      detectors.remove(stage);
    }
  }

  void forget(StageKey stage) {
    detectors.remove(stage);
    withHeartbeats.remove(stage);
  }

  void onFencingFailed(DeadWorker worker) {
    detectorOf(worker.stage()).ifPresent(detector -> detector.onFencingFailed(worker));
  }

  @Override
  public boolean needsHeartbeats(ReachableWorker worker) {
    return withHeartbeats.contains(worker.stage());
  }

  @Override
  public void onHeartbeatMissed(ReachableWorker worker) {
    var pod = worker.incarnation().pod();
    thread.execute(() -> stages.snapshotOf(worker.stage()).ifPresent(now -> suspect(now, pod)));
  }

  @Override
  public void onLateAnswer(ReachableWorker worker) {
    var pod = worker.incarnation().pod();
    thread.execute(() -> detectorOf(worker.stage()).ifPresent(detector -> detector.onAnswer(pod)));
  }

  int suspects() {
    return suspects;
  }

  private Optional<FrozenWorkerDetector> detectorOf(StageKey stage) {
    return Optional.ofNullable(detectors.get(stage));
  }

  private void suspect(StageSnapshot snapshot, String pod) {
    var stage = snapshot.stage().key();
    var detector = detectors.get(stage);
    if (detector != null && suspects < MAX_SUSPECTS) {
      detector
          .suspect(snapshot, pod)
          .ifPresent(
              suspicion -> {
                suspects++;
                new Checks(stage, detector, suspicion).next();
              });
    }
  }

  private CompletableFuture<WorkerReport> reportOf(StageSnapshot snapshot, String pod) {
    return Optional.ofNullable(snapshot.pods().get(pod))
        .map(known -> known.reportUri())
        .map(uri -> workers.fetchReport(URI.create(uri)))
        .orElseGet(() -> CompletableFuture.failedFuture(new IOException(pod + " has no address")));
  }

  /** Checks one suspected worker repeatedly, one check at a time, until the suspicion ends. */
  private final class Checks {

    private final StageKey stage;
    private final FrozenWorkerDetector detector;
    private final Suspicion suspicion;
    private CompletableFuture<?> requestToSuspect = CompletableFuture.completedFuture(null);

    Checks(StageKey stage, FrozenWorkerDetector detector, Suspicion suspicion) {
      this.stage = stage;
      this.detector = detector;
      this.suspicion = suspicion;
    }

    void next() {
      Optional<StageSnapshot> snapshot =
          ErrorBoundary.call(stage.pipeline(), this::snapshotIfOpen, _ -> Optional.empty());
      if (snapshot.isEmpty()) {
        detector.end(suspicion);
        suspects--;
        return;
      }
      CompletableFuture.completedFuture(snapshot.get())
          .thenCompose(this::ask)
          .whenCompleteAsync(
              (progress, _) -> onChecked(Optional.ofNullable(progress)), thread::execute);
    }

    private Optional<StageSnapshot> snapshotIfOpen() {
      var isOpen = detectors.get(stage) == detector && detector.isOpen(suspicion);
      return isOpen ? stages.snapshotOf(stage) : Optional.empty();
    }

    /**
     * Asks the suspected worker, other workers and Kafka once. The result fails unless another
     * worker and Kafka have answered.
     */
    private CompletionStage<GroupProgress> ask(StageSnapshot snapshot) {
      if (requestToSuspect.isDone()) {
        requestToSuspect =
            reportOf(snapshot, suspicion.pod())
                .whenCompleteAsync(this::onResponse, thread::execute);
      }
      var partitions = snapshot.partitionsOf(suspicion.pod());
      return askWitnesses(snapshot)
          .thenComposeAsync(
              _ -> stages.readProgress(snapshot.stage(), partitions), thread::execute);
    }

    /** A report that cannot be read is an answer too, and no evidence against its worker. */
    private void onResponse(WorkerReport own, Throwable failure) {
      boolean isRefuted =
          failure == null ? suspicion.isRefutedBy(own) : WorkerClient.isUnreadable(failure);
      if (detector.isOpen(suspicion) && isRefuted) {
        detector.onAnswer(suspicion.pod());
      }
    }

    /**
     * Asks other workers for their reports. The result fails unless one of them supports the
     * suspicion within the check interval.
     */
    private CompletableFuture<WorkerReport> askWitnesses(StageSnapshot snapshot) {
      var first = new CompletableFuture<WorkerReport>();
      for (var pod : detector.witnesses(snapshot).stream().limit(MAX_WITNESSES).toList()) {
        reportOf(snapshot, pod)
            .thenAccept(
                report -> {
                  if (suspicion.isSupportedBy(report)) {
                    first.complete(report);
                  }
                });
      }
      return first.orTimeout(Suspicion.CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void onChecked(Optional<GroupProgress> progress) {
      ErrorBoundary.run(
          stage.pipeline(), () -> snapshotIfOpen().ifPresent(now -> decide(now, progress)));
      thread.schedule(this::next, checkInterval);
    }

    private void decide(StageSnapshot snapshot, Optional<GroupProgress> progress) {
      if (progress.isPresent()) {
        detector.onCheck(snapshot, suspicion, progress.get()).ifPresent(stages::fence);
      } else {
        detector.onInconclusiveCheck(snapshot, suspicion);
      }
    }
  }
}
