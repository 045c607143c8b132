package io.hamstring.cli.runtime;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.broker.ChildProcess;
import io.hamstring.broker.ClickHouseServer;
import io.hamstring.cli.audit.Audit;
import io.hamstring.cli.audit.AuditReport;
import io.hamstring.cli.audit.AuditScope;
import io.hamstring.cli.logs.StageLogs;
import io.hamstring.cli.runtime.RunDiagnosis.Obstacle;
import io.hamstring.cli.userkafka.UserKafka;
import io.hamstring.cli.validation.ConfigEntries;
import io.hamstring.cli.view.ProgressDisplay;
import io.hamstring.cli.view.Takeovers;
import io.hamstring.cli.watch.BrokerMonitor;
import io.hamstring.cli.watch.CatchUpDetector;
import io.hamstring.cli.watch.CompletionDetector;
import io.hamstring.cli.watch.KafkaConnection;
import io.hamstring.cli.watch.OutputFiles;
import io.hamstring.cli.watch.OutputPrinter;
import io.hamstring.cli.watch.PipelineMonitor;
import io.hamstring.cli.watch.PipelineProgressSnapshot;
import io.hamstring.cli.watch.PipelineSettings;
import io.hamstring.cli.watch.ProgressEstimate;
import io.hamstring.cli.watch.RegistryRecords;
import io.hamstring.cli.watch.ReplayProgress;
import io.hamstring.cli.watch.RunStart;
import io.hamstring.cli.watch.StateFiles;
import io.hamstring.cli.watch.WorkerWaits;
import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.operator.resources.ApiErrors;
import io.hamstring.operator.spec.FeederGraph;
import io.hamstring.operator.spec.SortedChains;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/**
 * Creates a pipeline in a local cluster and watches it until all input is processed. Not
 * thread-safe.
 */
final class PipelineRun implements AutoCloseable {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** While the workers start, and for the first moments of the input, which may be short. */
  private static final Duration QUICK_POLL_INTERVAL = Duration.ofMillis(100);

  private static final int QUICK_POLLS = 20;
  private static final int POLLS_PER_DIAGNOSIS = 10;
  private static final int POLLS_PER_PAGE = 5;

  /** After this time without progress, an estimate of the remaining time would mislead. */
  private static final Duration MAX_PAUSE = Duration.ofSeconds(5);

  // Longer than a dead worker's session and transaction timeouts together.
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(4);

  // A failed poll takes up to 10 s, so a broker may be unavailable for two minutes.
  private static final int MAX_FAILED_POLLS = 12;

  private final RunOptions options;
  private final LocalCluster cluster;
  private final ProgressDisplay progressDisplay;
  private final ClickHouseServer sink;
  private final PipelineFile file;
  private final PipelineMonitor pipelineMonitor;
  private final ReplayProgress replays;
  private final RunDiagnosis diagnosis;
  private final Set<String> shownObstacles = new HashSet<>();
  private final BrokerMonitor brokerMonitor;
  private final WorkerKiller workerKiller;
  private final ReportFile reportFile;
  private final Takeovers takeovers;
  private final UserKafka userKafka;
  private final WorkerShutdown workerShutdown;
  private final StageLogs logs;
  private PipelineSettings settings;
  private RunStart start = RunStart.EMPTY;
  private Duration duration;
  private List<String> stageWarnings = List.of();
  private int failedPolls;

  /** Null unless the run must wait for the time of a sorted chain. */
  private ChainClock clock;

  private ChainDelays delays;
  private List<String> stagesBehind = List.of();

  /** Uses the ClickHouse server {@code sink} and {@code userKafka} if they are not null. */
  PipelineRun(
      RunOptions options,
      LocalCluster cluster,
      PipelineFile file,
      ProgressDisplay progressDisplay,
      ReportFile reportFile,
      ClickHouseServer sink,
      UserKafka userKafka) {
    this.reportFile = reportFile;
    takeovers = new Takeovers(reportFile.page());
    this.userKafka = userKafka;
    workerShutdown = new WorkerShutdown(cluster, file, userKafka);
    logs = new StageLogs(file.object(), progressDisplay::print);
    this.options = options;
    this.cluster = cluster;
    this.progressDisplay = progressDisplay;
    this.sink = sink;
    this.file = file;
    var stages = file.stagesWithMonitoring();
    pipelineMonitor = new PipelineMonitor(cluster.client(), file.namespace(), file.name(), stages);
    replays = new ReplayProgress(file.object());
    diagnosis = new RunDiagnosis(pipelineMonitor, replays);
    brokerMonitor = new BrokerMonitor(asOperator());
    workerKiller = new WorkerKiller(options.kills);
  }

  /**
   * Creates the HamstringPipeline. Whoever applies the file again gets the same changes as this
   * run.
   *
   * @param entries of the Secrets and ConfigMaps to create before it
   */
  void create(ConfigEntries entries) throws RunFailedException, IOException {
    if (options.once && file.hasSort()) {
      var chains = SortedChains.of(file.resolve());
      delays = new ChainDelays(chains);
      clock =
          options.hasFinalTime(file)
              ? new ChainClock.Simulated(cluster, file.namespace(), chains, options.advance())
              : new ChainClock.Wall(delays);
    }
    if (userKafka == null) {
      var servers = cluster.broker().bootstrapServers();
      cluster.adaptPipelines(
          pipeline -> {
            PipelineFile.adapt(pipeline, servers, sink);
            if (options.hasFinalTime(file)) {
              PipelineFile.allowFutureTimestamps(pipeline);
            }
          });
    } else {
      cluster.adaptPipelines(
          pipeline -> {
            file.adaptToUserKafka(pipeline, options.kafka, options.once);
            PipelineFile.confirmGroups(pipeline, options.confirmedGroups);
          });
      cluster.closeLater(this::stopWorkers);
    }
    entries
        .bySource()
        .forEach((source, values) -> cluster.create(file.namespace(), source, values));
    try {
      // The operator runs no replay request that comes with a new resource.
      var first = file.object().deepCopy();
      var requests = first.withObject("/spec").remove("replays");
      cluster.create(file.namespace(), first.toString());
      if (requests != null && !requests.isEmpty()) {
        pipelineMonitor.awaitStatus();
        cluster.create(file.namespace(), file.object().toString());
      }
    } catch (KubernetesClientException e) {
      if (ApiErrors.isTransient(e)) {
        throw e;
      }
      throw new RunFailedException(
          "the API server rejected the pipeline: " + ApiErrors.messageOf(e));
    }
  }

  /** Waits for all workers, with {@code once} also for all requests, and returns their settings. */
  PipelineSettings awaitWorkers() throws RunFailedException, InterruptedException, IOException {
    for (int polls = 1; !isReady(); polls++) {
      failIfBrokerEnded();
      if (polls % POLLS_PER_DIAGNOSIS == 0) {
        checkStart();
      }
      Thread.sleep(QUICK_POLL_INTERVAL.toMillis());
    }
    // A suspended pipeline is ready too, but must get no input.
    endIfInterrupted();
    settings = pipelineMonitor.settings();
    if (userKafka != null) {
      start = replays.after(userKafka.start());
    }
    if (options.once && replays.haveMovedRecords()) {
      progressDisplay.print(
          "the audit excludes the records of a stage's replay request; use --output to see their"
              + " results");
    }
    return settings;
  }

  /** The topics whose records must be written first, because they become rows of lookup tables. */
  List<String> inputsOfFeeders() throws IOException {
    return new FeederGraph(file.resolve().stages()).inputsOfFeeders();
  }

  private boolean isReady() {
    return (!options.once || replays.haveEnded()) && pipelineMonitor.isReady();
  }

  private void checkStart() throws RunFailedException {
    endIfInterrupted();
    followLogsAndRequests();
    report(diagnosis.ofStart(cluster.age()));
    failIfTimedOut(
        () ->
            replays.haveEnded()
                ? "the workers are not ready"
                : "a replay request has not finished");
    progressDisplay.showStart(
        cluster.age(),
        "workers " + pipelineMonitor.workers(),
        pipelineMonitor.conditions(),
        new WorkerWaits(cluster.client(), file.namespace()).hasFailedContainer());
  }

  private void followLogsAndRequests() throws RunFailedException {
    logs.poll(cluster.kubelet().pods());
    replays.update(pipelineMonitor.replays()).forEach(progressDisplay::print);
    // A failure must not interrupt the request of another stage.
    if (options.once && replays.haveEnded() && !replays.failures().isEmpty()) {
      throw new RunFailedException(String.join("\n", replays.failures()));
    }
  }

  /**
   * Waits until all input is processed. Without {@code once}, it never returns.
   *
   * @return the records that the audit must cover
   */
  AuditScope awaitCompletion(RecordFeed feed, long total, RegistryRecords registry)
      throws RunFailedException, InterruptedException, IOException {
    try (var outputs = new OutputPrinter(asOperator(), settings, start, options.alerts, registry);
        var files =
            options.output == null
                ? null
                : new OutputFiles(
                    asOperator(), settings.writtenTopics(), start, options.output, registry);
        var state =
            options.output == null
                ? null
                : new StateFiles(asWorker(), settings.stages(), options.output)) {
      watch(feed, total, outputs, files, state);
      duration = feed.elapsed();
      stageWarnings = new WorkerWaits(cluster.client(), file.namespace()).warnings();
      var scope = AuditScope.EVERYTHING;
      if (userKafka != null) {
        progressDisplay.print("stopping the workers …");
        workerShutdown.run();
        var end = brokerMonitor.awaitOpenTransactions(settings, STALL_TIMEOUT);
        scope = new AuditScope(start, end.committed());
        outputs.poll().forEach(progressDisplay::print);
      }
      if (options.output != null) {
        files.update();
        state.update();
      }
      return scope;
    }
  }

  /** The time from the start of the feed until all input was processed. */
  Duration duration() {
    return duration;
  }

  /** What can make the results wrong although the audit finds each record once. */
  List<String> warnings() {
    logs.poll(cluster.kubelet().pods());
    return Stream.of(
            logs.lostResults(), stageWarnings, clock == null ? List.<String>of() : clock.warnings())
        .flatMap(List::stream)
        .toList();
  }

  /** The connection with which the run reads offsets and results. */
  KafkaConnection asOperator() {
    return userKafka == null
        ? KafkaConnection.plaintext(cluster.bootstrapServers())
        : userKafka.asOperator();
  }

  /** The connection with which the run writes input and reads state. */
  KafkaConnection asWorker() {
    return userKafka == null ? asOperator() : userKafka.asWorker();
  }

  /** For a run that has failed or is interrupted. */
  private void stopWorkers() throws InterruptedException {
    if (cluster.isShuttingDown()) {
      progressDisplay.print("stopping the workers …");
    }
    try {
      workerShutdown.run();
    } catch (IOException e) {
      progressDisplay.print(e.getMessage());
    }
  }

  /**
   * Shows the progress until all input is processed. {@code files} and {@code state} may be null.
   */
  private void watch(
      RecordFeed feed, long total, OutputPrinter outputs, OutputFiles files, StateFiles state)
      throws RunFailedException, InterruptedException, IOException {
    var stages = settings.stages();
    var completionDetector = new CompletionDetector(stages, STALL_TIMEOUT);
    var catchUpDetector = new CatchUpDetector(stages, settings.inputTopics());
    // A transaction ends in its topics one after the other, and the audit needs all of them.
    var otherTopics =
        userKafka == null
            ? settings.allTopics()
            : Stream.ofNullable(settings.auditTopic()).collect(Collectors.toSet());
    for (int polls = 0; ; polls++) {
      endIfInterrupted();
      failIfBrokerEnded();
      if (feed.failure().isPresent()) {
        throw new RunFailedException("the feed failed: " + feed.failure().get());
      }
      try {
        // Times come first, so that the offsets include all outputs that the times cover.
        var times = clock == null ? null : brokerMonitor.times(stages);
        var polled = brokerMonitor.poll(stages, otherTopics);
        var snapshot = start.completed(polled);
        reportFile.setUnprocessed(unprocessed(snapshot, feed));
        brokerMonitor.addAssignments(stages, reportFile.page(), seconds(feed));
        failedPolls = 0;
        followLogsAndRequests();
        takeovers.poll().forEach(progressDisplay::print);
        killDueWorker(feed, polled);
        if (clock != null) {
          var goal = clock.goal(isInputComplete(feed));
          stagesBehind = delays.stagesBehind(goal, snapshot.ends().keySet(), times);
        }
        boolean complete = isComplete(completionDetector, catchUpDetector, snapshot, feed);
        if (files != null) {
          files.update();
        }
        if (state != null && !options.once && polls % POLLS_PER_PAGE == 0) {
          state.update();
        }
        outputs.poll().forEach(progressDisplay::print);
        boolean isStuck = completionDetector.idle(Instant.now()).compareTo(MAX_PAUSE) > 0;
        progressDisplay.show(
            cluster.age(),
            figures(feed, outputs, snapshot, stages)
                + (options.once && isStuck ? pause() : timeLeft(feed, snapshot, total)),
            pipelineMonitor.conditions());
        if (complete) {
          return;
        }
      } catch (KafkaException e) {
        countFailedPoll(e);
      }
      if (polls % POLLS_PER_PAGE == 0) {
        reportFile.writeProgress();
      }
      failIfTimedOut(() -> remainingWork(completionDetector));
      var idle = completionDetector.idle(Instant.now());
      if (polls >= QUICK_POLLS) {
        report(diagnosis.ofProcessing(idle));
      }
      Thread.sleep((polls < QUICK_POLLS ? QUICK_POLL_INTERVAL : POLL_INTERVAL).toMillis());
    }
  }

  private String pause() {
    return stagesBehind.isEmpty() ? "; no progress" : "; waiting for event time";
  }

  private String remainingWork(CompletionDetector completionDetector) {
    return completionDetector.describeRemainingWork(stagesBehind);
  }

  private boolean isInputComplete(RecordFeed feed) {
    return feed.isDone() && replays.haveEnded() && workerKiller.pending().isEmpty();
  }

  private List<String> unprocessed(PipelineProgressSnapshot snapshot, RecordFeed feed) {
    return Stream.concat(
            settings.stages().stream().flatMap(snapshot::describeLag),
            feed.isDone()
                ? stagesBehind.stream()
                : Stream.of(
                    "the rest of the input: only %s records were fed"
                        .formatted(feed.acknowledged())))
        .toList();
  }

  WorkerKiller workerKiller() {
    return workerKiller;
  }

  @Override
  public void close() {
    logs.poll(cluster.kubelet().pods());
    brokerMonitor.close();
    Optional.ofNullable(clock).ifPresent(ChainClock::close);
  }

  private boolean isComplete(
      CompletionDetector completionDetector,
      CatchUpDetector catchUpDetector,
      PipelineProgressSnapshot snapshot,
      RecordFeed feed)
      throws RunFailedException {
    boolean inputComplete = isInputComplete(feed) && stagesBehind.isEmpty();
    var state = completionDetector.update(snapshot, inputComplete, Instant.now());
    if (options.once && state == CompletionDetector.State.STALLED) {
      throw new RunFailedException(
          ExitStatus.TIMED_OUT,
          "no progress for %d s: %s; pending kills: %s%s"
              .formatted(
                  STALL_TIMEOUT.toSeconds(),
                  remainingWork(completionDetector),
                  workerKiller.pending(),
                  diagnosis.causes()));
    }
    // The user's Kafka may never be idle.
    return options.once
        && (userKafka == null
            ? state == CompletionDetector.State.COMPLETED
            : inputComplete && catchUpDetector.update(snapshot));
  }

  /** The logs of the sidecars whose stages had dead letters. */
  List<Path> processorLogs(AuditReport report) {
    return report.stages().stream()
        .filter(stage -> stage.deadLetters() != null)
        .flatMap(stage -> logs.ofSidecar(stage.name()))
        .toList();
  }

  private void killDueWorker(RecordFeed feed, PipelineProgressSnapshot snapshot) {
    workerKiller
        .nextVictim(feed.elapsed(), cluster.kubelet().pods(), snapshot::hasCommitted)
        .ifPresent(
            pod -> {
              try {
                cluster.kubelet().signal(pod.namespace(), pod.name(), ChildProcess::kill);
                reportFile.page().addEvent(pod.stage(), seconds(feed), "SIGKILL");
                takeovers.killed(pod.stage(), pod.name());
                progressDisplay.print("killed " + pod.name());
              } catch (IllegalArgumentException gone) {
                progressDisplay.print(pod.name() + " exited before it could be killed");
              }
            });
  }

  private String figures(
      RecordFeed feed,
      OutputPrinter outputs,
      PipelineProgressSnapshot snapshot,
      List<Stage> stages) {
    var lags =
        stages.stream()
            .filter(stage -> snapshot.lag(stage) > 0)
            .map(stage -> stage.name() + " " + snapshot.lag(stage))
            .collect(Collectors.joining(", "));
    return "workers "
        + pipelineMonitor.workers()
        + (userKafka != null && options.inputs.isEmpty() ? "" : ", fed " + feed.acknowledged())
        + (settings.has(StageType.DETECTOR) ? ", alerts " + outputs.alerts() : "")
        + (sink == null ? "" : ", monitoring rows " + Audit.countRows(sink))
        + (lags.isEmpty() ? ", no lag" : ", lag: " + lags);
  }

  private String timeLeft(RecordFeed feed, PipelineProgressSnapshot snapshot, long total) {
    return ProgressEstimate.of(snapshot, settings.stages(), (double) feed.acknowledged() / total)
        .describe(feed.elapsed())
        .filter(text -> options.once && userKafka == null)
        .map(text -> "; " + text)
        .orElse("");
  }

  /** On the user's Kafka, this process outlives a signal until the workers have stopped. */
  private void endIfInterrupted() {
    if (cluster.isShuttingDown()) {
      throw new CancellationException("the run was interrupted by a signal");
    }
  }

  private void failIfBrokerEnded() throws RunFailedException {
    if (userKafka == null && !cluster.broker().isRunning() && !cluster.isShuttingDown()) {
      throw new RunFailedException(
          RunFolder.explain(
              "the broker process exited unexpectedly; see " + cluster.broker().log(),
              cluster.folder()));
    }
  }

  /** Ends a run with {@code --once}. In other runs, the user can still apply a correction. */
  private void report(Optional<Obstacle> obstacle) throws RunFailedException {
    if (options.once && obstacle.isPresent()) {
      throw new RunFailedException(obstacle.get().text());
    }
    // The display shows conditions anyway.
    obstacle
        .filter(found -> !found.isCondition())
        .map(Obstacle::text)
        .filter(shownObstacles::add)
        .ifPresent(progressDisplay::print);
  }

  private void failIfTimedOut(Supplier<String> remaining) throws RunFailedException {
    if (options.once && cluster.age().compareTo(options.timeout) > 0) {
      throw new RunFailedException(
          ExitStatus.TIMED_OUT,
          "the run did not complete within %d s: %s%s"
              .formatted(options.timeout.toSeconds(), remaining.get(), diagnosis.causes()));
    }
  }

  private void countFailedPoll(KafkaException e) throws RunFailedException {
    progressDisplay.print(e.getMessage() + (e.getCause() == null ? "" : ": " + e.getCause()));
    failedPolls++;
    if (options.once && failedPolls > MAX_FAILED_POLLS) {
      throw new RunFailedException(
          userKafka == null
              ? "the broker is not responding; see " + cluster.broker().log()
              : "Kafka at " + options.kafka + " is not responding");
    }
  }

  private static double seconds(RecordFeed feed) {
    return feed.elapsed().toMillis() / 1_000.0;
  }
}
