package io.hamstring.operator.polling;

import io.hamstring.operator.kafka.ChangelogProvisioner;
import io.hamstring.operator.kafka.ChangelogSettingsCheck;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.kafka.PipelinePollConfig;
import io.hamstring.operator.polling.ClusterPoll.Scope;
import io.hamstring.operator.polling.TelemetryPoller.PollListener;
import io.hamstring.operator.runtime.ErrorBoundary;
import io.hamstring.operator.runtime.SharedThreads;
import io.hamstring.operator.telemetry.ClusterConnectivity;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TopicClaims;
import io.hamstring.operator.telemetry.WorkerObservation;
import io.hamstring.operator.telemetry.WorkerPod;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the pipelines that have the same Kafka cluster and credentials, with one client and one
 * poll at a time. It has no thread. Its methods do not block.
 */
final class ClusterPoller {

  private static final Logger LOG = LoggerFactory.getLogger(ClusterPoller.class);

  /** Pipelines that change at almost the same time are polled together. */
  private static final Duration COALESCING_DELAY = Duration.ofMillis(200);

  /**
   * A changed pipeline triggers an extra poll between the periodic ones. If at most this many
   * pipelines are unchanged, the extra poll includes them too, because that costs little more.
   */
  static final int MAX_UNCHANGED_IN_EXTRA_POLL = 10;

  private static final ClusterConnectivity SILENT =
      new ClusterConnectivity(
          ClusterConnectivity.State.UNREACHABLE,
          "no broker has responded for " + SilenceWatch.MAX_SILENCE.toSeconds() + " s");

  /** The dependencies shared by all pollers. */
  record Context(
      TelemetryStore store,
      Function<StageKey, List<WorkerPod>> pods,
      WorkerClient workers,
      SharedNameFinder sharedNames,
      TopicClaims claims,
      PollListener listener,
      SharedThreads threads,
      Clock clock,
      Duration interval) {}

  private final Context context;
  private final PollQueue queue;
  private final PollClient client;
  private final BiConsumer<Set<PipelineKey>, String> onClusterId;

  // Used by the running poll only.
  private final BlockingTransactionFinder transactions = new BlockingTransactionFinder();
  private final ClusterCapabilities capabilities = new ClusterCapabilities();
  private final RetentionPoller retentions = new RetentionPoller();
  private final ChangelogSettingsCheck changelogSettings = new ChangelogSettingsCheck();
  private final StaleLogEndFilter staleLogEndFilter;
  private final WorkerReportPoller reportPoller;
  private final TopicChangeNotifier topicChanges;

  // Used by the queue's tasks only.
  private final Map<PipelineKey, PipelinePollConfig> pipelines = new TreeMap<>();
  private final Set<PipelineKey> changed = new TreeSet<>();
  private final Set<PipelineKey> inRunningPoll = new HashSet<>();
  private boolean isIntervalOver;
  private boolean isBusy;

  ClusterPoller(
      KafkaCluster cluster,
      Context context,
      PollQueue queue,
      BiConsumer<Set<PipelineKey>, String> onClusterId) {
    this.context = context;
    this.queue = queue;
    this.onClusterId = onClusterId;
    client = new PollClient(cluster, context.threads());
    staleLogEndFilter =
        new StaleLogEndFilter(new CurrentLeaderLookup(cluster, client::timeout, context.threads()));
    reportPoller = new WorkerReportPoller(context.workers());
    topicChanges = new TopicChangeNotifier(context.listener(), context.store());
    // A random initial delay spreads the polls of different clients over the interval.
    var interval = context.interval();
    pollAllAfter(interval.plusMillis(ThreadLocalRandom.current().nextLong(interval.toMillis())));
  }

  void watch(PipelinePollConfig pipeline) {
    queue
        .tasks()
        .execute(
            () -> {
              pipelines.put(pipeline.key(), pipeline);
              context.store().retainStages(pipeline.key(), pipeline.stageKeys());
              if (changed.isEmpty()) {
                queue.tasks().schedule(this::requestTurn, COALESCING_DELAY);
              }
              changed.add(pipeline.key());
            });
  }

  /**
   * Stops polling a pipeline and drops the history of its stages, except for the {@code continued}
   * stages, which another poller takes over.
   */
  void remove(PipelineKey pipeline, Set<StageKey> continued) {
    queue
        .tasks()
        .execute(
            () -> {
              pipelines.remove(pipeline);
              changed.remove(pipeline);
              inRunningPoll.remove(pipeline);
              context.store().retainStages(pipeline, continued);
            });
  }

  /** Closes the client. The result of a poll in progress is discarded. */
  void close() {
    client.close();
  }

  private void pollAllAfter(Duration delay) {
    queue
        .tasks()
        .schedule(
            () -> {
              isIntervalOver = true;
              requestTurn();
            },
            delay);
  }

  private void requestTurn() {
    if (!isBusy && (isIntervalOver || !changed.isEmpty())) {
      isBusy = true;
      queue.add(this::poll);
    }
  }

  private CompletableFuture<?> poll() {
    if (client.isClosed()) {
      return CompletableFuture.completedFuture(null);
    }
    var began = context.clock().instant();
    var isPeriodic = isIntervalOver;
    var scope =
        isPeriodic || pipelines.size() - changed.size() <= MAX_UNCHANGED_IN_EXTRA_POLL
            ? Scope.ALL
            : Scope.CHANGED;
    var keys = scope == Scope.ALL ? pipelines.keySet() : changed;
    var polled = keys.stream().map(pipelines::get).toList();
    inRunningPoll.addAll(keys);
    changed.clear();
    isIntervalOver = false;
    return CompletableFuture.completedFuture(polled)
        .thenCompose(due -> observe(due, scope))
        .whenComplete((_, bug) -> queue.tasks().execute(() -> finish(began, isPeriodic, bug)));
  }

  private void finish(Instant began, boolean isPeriodic, Throwable bug) {
    if (client.isClosed()) {
      return;
    }
    if (bug != null) {
      LOG.error(
          "an unexpected error stopped a poll; the operator continues with the next one", bug);
    }
    try {
      // Evaluate the pipelines even if the poll failed, so that outdated observations are reported
      // as unknown.
      context.listener().onPolled(Set.copyOf(inRunningPoll));
      context.listener().onPollDuration(Duration.between(began, context.clock().instant()));
    } finally {
      inRunningPoll.clear();
      isBusy = false;
      if (isPeriodic) {
        pollAllAfter(context.interval());
      }
      requestTurn();
    }
  }

  private CompletableFuture<Void> observe(List<PipelinePollConfig> polled, Scope scope) {
    var pods = podsOf(polled);
    // A partial poll uses a temporary report poller, because a report poller forgets all workers
    // that a poll omits.
    var reports =
        (scope == Scope.ALL ? reportPoller : new WorkerReportPoller(context.workers()))
            .pollAll(pods.values().stream().flatMap(List::stream).toList());
    var changelogs = new ChangelogProvisioner(polled, context.store());
    return client
        .open()
        .thenCompose(connectivity -> askKafka(connectivity, polled, scope, changelogs))
        .thenAcceptBothAsync(
            reports,
            (poll, workers) -> {
              if (!client.isClosed()) {
                announce(polled, poll, scope, changelogs);
                var now = context.clock().instant();
                polled.stream()
                    .filter(pipeline -> inRunningPoll.contains(pipeline.key()))
                    .forEach(pipeline -> record(pipeline, poll, pods, workers, now));
              }
            },
            queue.tasks());
  }

  private Map<StageKey, List<WorkerPod>> podsOf(List<PipelinePollConfig> polled) {
    var pods = new HashMap<StageKey, List<WorkerPod>>();
    for (var pipeline : polled) {
      for (var stage : pipeline.stageKeys()) {
        ErrorBoundary.attempt(pipeline.key(), () -> context.pods().apply(stage))
            .map(all -> all.stream().filter(pod -> !pod.terminating()).toList())
            .ifPresent(staying -> pods.put(stage, staying));
      }
    }
    return pods;
  }

  private CompletableFuture<ClusterPoll> askKafka(
      ClusterConnectivity connectivity,
      List<PipelinePollConfig> polled,
      Scope scope,
      ChangelogProvisioner changelogs) {
    var poll =
        new ClusterPoll(
            client,
            scope,
            transactions,
            retentions,
            staleLogEndFilter,
            capabilities,
            changelogs,
            changelogSettings);
    poll.connectivity = connectivity;
    if (!connectivity.isReachable()) {
      return CompletableFuture.completedFuture(poll);
    }
    long start = System.nanoTime();
    var running = poll.run(polled, context.claims(), context.threads(), context.clock().instant());
    var watch = client.watchPoll();
    return running
        .whenComplete(
            (_, _) -> {
              if (watch.end()) {
                client.staleGuard().onUnreachable();
                poll.connectivity = SILENT;
              }
              client.pollEnded(
                  Duration.ofNanos(System.nanoTime() - start), poll.connectivity.isReachable());
            })
        .thenApply(_ -> poll);
  }

  private void announce(
      List<PipelinePollConfig> polled,
      ClusterPoll poll,
      Scope scope,
      ChangelogProvisioner changelogs) {
    if (poll.clusterId != null) {
      onClusterId.accept(inRunningPoll, poll.clusterId);
    }
    var refusal = client.takeRefusal();
    if (poll.connectivity.isReachable()) {
      poll.partitionIncreases.forEach(increase -> topicChanges.partitionsAdded(polled, increase));
      topicChanges.topicsCreated(polled, poll.createdTopics);
      topicChanges.warn(polled, poll.topicWarnings, changelogs, retentions, scope);
    } else {
      poll.connectivity = refusal.orElse(poll.connectivity);
    }
  }

  private void record(
      PipelinePollConfig pipeline,
      ClusterPoll poll,
      Map<StageKey, List<WorkerPod>> pods,
      Map<WorkerPod, WorkerObservation> reports,
      Instant now) {
    // An edit may have removed a stage during the poll.
    var current = pipelines.get(pipeline.key()).stageKeys();
    for (var stage : pipeline.stages()) {
      if (pods.containsKey(stage.key()) && current.contains(stage.key())) {
        var workers = pods.get(stage.key()).stream().map(pod -> reports.get(pod).at(now)).toList();
        ErrorBoundary.run(
            pipeline.key(),
            () -> {
              var shared = context.sharedNames().sharedBy(stage);
              var seen = poll.observationOf(pipeline, stage, workers, shared, now);
              context.store().record(stage.key(), stage.windowLength(), seen);
            });
      }
    }
  }
}
