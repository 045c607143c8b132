package io.hamstring.worker.runtime;

import io.hamstring.contract.records.WorkerVersion;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.kafka.membership.PartitionHandover;
import io.hamstring.recovery.loop.ProcessingLoop;
import io.hamstring.recovery.runtime.WorkerThreads;
import io.hamstring.stage.Partition;
import io.hamstring.worker.rollout.VersionTrial;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the worker's {@link VersionTrial} on a separate thread, if its version requires a canary
 * trial. Until the trial has passed, the worker dead-letters or skips only records that are known
 * to be bad.
 */
final class TrialRunner implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(TrialRunner.class);

  private static final long INTERVAL_MILLIS = 200;

  private final PodEnvironment pod;
  private final ProcessingLoop loop;
  private final WorkerThreads threads;

  // The canary trial. This field and {@link #thread} are null if the version requires no trial.
  private final VersionTrial trial;
  private final ScheduledExecutorService thread;

  private final long startedAt = System.nanoTime();

  // The cached rollout state and its read time. Used by the trial's thread only.
  private RolloutState rollout;
  private Duration rolloutReadAt;

  /** Starts the trial if one is required. Must be called before the loop runs. */
  TrialRunner(
      PodEnvironment pod,
      WorkerSettings.Stage stage,
      Duration batchTimeout,
      ProcessingLoop loop,
      WorkerThreads threads,
      PartitionHandover handover) {
    this.pod = pod;
    this.loop = loop;
    this.threads = threads;
    var atStart = pod.rollout();
    if (atStart.accepts(pod.template())) {
      threads.setWorkerVersion(WorkerVersion.proven(pod.template()));
      trial = null;
      thread = null;
      return;
    }
    LOG.info(
        "starting the canary trial, which lasts until this version has processed records"
            + " successfully");
    threads.setWorkerVersion(new WorkerVersion(pod.template(), atStart.proven()));
    loop.assignRole(WorkerRole.ACTIVE);
    trial =
        new VersionTrial(
            pod.template(),
            batchTimeout,
            stage.onPoison().deadLetterTopic(),
            new TriedWorker(loop, handover, stage.inputs()));
    threads.allowGivingUpRecords(trial::mayGiveUpRecord);
    thread =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("trial").factory());
    thread.scheduleWithFixedDelay(
        this::update, INTERVAL_MILLIS, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void update() {
    var now = Duration.ofNanos(System.nanoTime() - startedAt);
    try {
      trial.update(loop.report(), rollout(now), now);
      if (!rollout.proven().isEmpty()) {
        threads.setWorkerVersion(new WorkerVersion(pod.template(), rollout.proven()));
      }
    } catch (RuntimeException bug) {
      // An uncaught exception would make the executor silently cancel all further updates.
      LOG.error("cannot update the trial of the worker's version", bug);
    } catch (Error fatal) {
      // Terminate the worker, as an Error on any other thread would.
      var current = Thread.currentThread();
      current.getUncaughtExceptionHandler().uncaughtException(current, fatal);
    }
    if (trial.isPassed()) {
      threads.setWorkerVersion(WorkerVersion.proven(pod.template()));
      threads.allowGivingUpRecords(true);
      thread.shutdown();
    }
  }

  /**
   * The rollout state, reread at most once per second because a trial can last for days. If the
   * files cannot be read, the previous state is kept.
   */
  private RolloutState rollout(Duration now) {
    if (rollout == null || now.toSeconds() != rolloutReadAt.toSeconds()) {
      var read = pod.rollout();
      rollout = rollout == null || !read.accepted().isEmpty() ? read : rollout;
      rolloutReadAt = now;
    }
    return rollout;
  }

  /** Applies a role assigned by the operator, unless the trial controls the worker's role. */
  void assignRole(WorkerRole role) {
    if (trial == null || trial.acceptsRoles()) {
      loop.assignRole(role);
    }
  }

  /** The loop's report with the state of the trial. */
  WorkerReport report() {
    var report = loop.report();
    return trial == null ? report : trial.addTo(report);
  }

  @Override
  public void close() {
    if (thread != null) {
      thread.shutdownNow();
    }
  }

  private record TriedWorker(ProcessingLoop loop, PartitionHandover handover, List<String> inputs)
      implements VersionTrial.Worker {

    @Override
    public void assignRole(WorkerRole role) {
      loop.assignRole(role);
    }

    @Override
    public Optional<Map<Partition, PartitionHandover.Offsets>> activity() {
      return handover.activity(inputs);
    }

    @Override
    public void takeOver(Partition partition) {
      handover.removeOwnerOf(partition);
      loop.searchReleasedPartitions();
    }
  }
}
