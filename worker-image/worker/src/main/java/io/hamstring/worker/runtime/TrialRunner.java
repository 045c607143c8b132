package io.hamstring.worker.runtime;

import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.kafka.PartitionHandover;
import io.hamstring.recovery.loop.ProcessingLoop;
import io.hamstring.recovery.runtime.WorkerThreads;
import io.hamstring.stage.Partition;
import io.hamstring.worker.rollout.VersionTrial;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link VersionTrial} of a worker on a thread of its own, if its version needs one. Until
 * it ends, the worker gives up no record and ignores the roles that the operator assigns.
 */
final class TrialRunner implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(TrialRunner.class);

  private static final long INTERVAL_MILLIS = 200;

  private final PodEnvironment pod;
  private final ProcessingLoop loop;
  private final WorkerThreads threads;

  // Both are null if the version needs no trial.
  private final VersionTrial trial;
  private final ScheduledExecutorService thread;

  /** Call it before the loop runs. */
  TrialRunner(
      PodEnvironment pod,
      Duration batchTimeout,
      ProcessingLoop loop,
      WorkerThreads threads,
      PartitionHandover handover) {
    this.pod = pod;
    this.loop = loop;
    this.threads = threads;
    if (pod.rollout().accepts(pod.template())) {
      trial = null;
      thread = null;
      return;
    }
    LOG.info("the worker's version is on trial until it has committed records");
    threads.allowGivingUpRecords(false);
    loop.assignRole(WorkerRole.ACTIVE);
    trial = new VersionTrial(pod.template(), batchTimeout, new TriedWorker(loop, handover));
    thread =
        Executors.newSingleThreadScheduledExecutor(
            work -> {
              var daemon = new Thread(work, "trial");
              daemon.setDaemon(true);
              return daemon;
            });
    thread.scheduleWithFixedDelay(
        this::update, INTERVAL_MILLIS, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void update() {
    try {
      trial.update(loop.report(), pod.rollout(), System.nanoTime());
    } catch (RuntimeException bug) {
      // Otherwise the executor would end the trial's updates without a word.
      LOG.error("cannot update the trial of the worker's version", bug);
    }
    if (trial.isPassed()) {
      threads.allowGivingUpRecords(true);
      thread.shutdown();
    }
  }

  boolean isOnTrial() {
    return trial != null && !trial.isPassed();
  }

  /** Passes on a role that the operator has assigned. */
  void assignRole(WorkerRole role) {
    if (!isOnTrial()) {
      loop.assignRole(role);
    }
  }

  /** The loop's report with the state of the trial. */
  WorkerReport report() {
    var report = loop.report();
    return isOnTrial()
        ? report.with(report.ready() && trial.isReady(), trial.failure().stream().toList())
        : report;
  }

  @Override
  public void close() {
    if (thread != null) {
      thread.shutdownNow();
    }
  }

  private record TriedWorker(ProcessingLoop loop, PartitionHandover handover)
      implements VersionTrial.Worker {

    @Override
    public void assignRole(WorkerRole role) {
      loop.assignRole(role);
    }

    @Override
    public Optional<Map<Partition, Long>> committedOffsets() {
      return handover.committedOffsets();
    }

    @Override
    public void takeOver(Partition partition) {
      handover.removeOwnerOf(partition);
      loop.searchReleasedPartitions();
    }
  }
}
