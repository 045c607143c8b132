package io.hamstring.operator.polling;

import io.hamstring.operator.kafka.AdminErrorClassifier;
import io.hamstring.operator.kafka.ChangelogProvisioner;
import io.hamstring.operator.kafka.ChangelogSettingsCheck;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.kafka.PartitionIncrease;
import io.hamstring.operator.kafka.PipelinePollConfig;
import io.hamstring.operator.kafka.PipelinePollConfig.StagePollConfig;
import io.hamstring.operator.kafka.ResponseSizeGuard;
import io.hamstring.operator.runtime.ErrorBoundary;
import io.hamstring.operator.runtime.TaskThread;
import io.hamstring.operator.telemetry.ClusterConnectivity;
import io.hamstring.operator.telemetry.FencingStatus;
import io.hamstring.operator.telemetry.GroupMembers;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageChangelogs;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.StageRetention;
import io.hamstring.operator.telemetry.StageTransactions;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.WorkerObservation;
import io.hamstring.operator.telemetry.WorkerPod;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;

/**
 * Polls Kafka and the workers of all watched pipelines and stores the results. It has one client
 * and one thread for each combination of Kafka cluster and credentials, and closes them with their
 * last pipeline. Its methods return at once.
 *
 * <p>Creating a client can block on DNS, and one silent cluster must not delay the others.
 */
public final class TelemetryPoller implements AutoCloseable {

  /** Pipelines that change at almost the same time are polled together. */
  private static final Duration COALESCING_DELAY = Duration.ofMillis(200);

  private final TelemetryStore telemetryStore;
  private final Function<StageKey, List<WorkerPod>> pods;
  private final PollListener listener;
  private final Clock clock;
  private final Duration interval;
  private final WorkerClient workerClient = new WorkerClient(WorkerReportPoller.TIMEOUT);
  private final Map<PipelineKey, PipelinePollConfig> pipelines = new HashMap<>();
  private final Map<KafkaCluster, ClusterPoller> clusters = new HashMap<>();
  private final SharedNameFinder sharedNames;
  private boolean closed;

  public TelemetryPoller(
      TelemetryStore telemetryStore,
      Function<StageKey, List<WorkerPod>> pods,
      PollListener listener,
      Clock clock,
      Duration interval) {
    this.telemetryStore = telemetryStore;
    this.sharedNames = new SharedNameFinder(telemetryStore);
    this.pods = pods;
    this.listener = listener;
    this.clock = clock;
    this.interval = interval;
  }

  /** Starts to poll a pipeline or replaces its configuration; does nothing after close. */
  public synchronized void watch(PipelinePollConfig pipeline) {
    var before = pipelines.get(pipeline.key());
    if (closed || pipeline.equals(before)) {
      return;
    }
    pipelines.put(pipeline.key(), pipeline);
    if (before != null) {
      sharedNames.remove(before);
    }
    sharedNames.add(pipeline);
    if (before != null && !before.kafkaCluster().equals(pipeline.kafkaCluster())) {
      telemetryStore.updateClusterId(pipeline.key(), null);
      // Keep the history if only the credentials changed.
      clusters.get(before.kafkaCluster()).remove(pipeline.key(), pipeline.stageKeys());
      closeIfUnused(before.kafkaCluster());
    }
    clusters.computeIfAbsent(pipeline.kafkaCluster(), ClusterPoller::new).watch(pipeline);
  }

  public synchronized void forget(PipelineKey pipeline) {
    var before = pipelines.remove(pipeline);
    if (before != null) {
      sharedNames.remove(before);
      telemetryStore.updateClusterId(pipeline, null);
      clusters.get(before.kafkaCluster()).remove(pipeline, Set.of());
      closeIfUnused(before.kafkaCluster());
    }
  }

  /** A poll that began before a pipeline was deleted or got another address says nothing of it. */
  private synchronized void onClusterId(KafkaCluster cluster, Set<PipelineKey> polled, String id) {
    polled.stream()
        .map(pipelines::get)
        .filter(pipeline -> pipeline != null && pipeline.kafkaCluster().equals(cluster))
        .forEach(pipeline -> telemetryStore.updateClusterId(pipeline.key(), id));
  }

  private void closeIfUnused(KafkaCluster kafkaCluster) {
    if (pipelines.values().stream().noneMatch(other -> other.kafkaCluster().equals(kafkaCluster))) {
      clusters.remove(kafkaCluster).close();
    }
  }

  /** Stops all threads and clients, and waits for them: then another operator may take over. */
  @Override
  public void close() {
    List<ClusterPoller> closing;
    synchronized (this) {
      closed = true;
      closing = List.copyOf(clusters.values());
      clusters.clear();
      pipelines.clear();
    }
    // A running poll may still call this class, so it must not wait for the lock.
    closing.forEach(ClusterPoller::close);
    closing.forEach(ClusterPoller::awaitEnd);
  }

  /**
   * Polls one cluster periodically with one client and one thread for all its pipelines. A cluster
   * that does not answer delays no other cluster.
   */
  private final class ClusterPoller {

    private final KafkaCluster kafkaCluster;
    private final TaskThread thread;

    // Used by the thread only.
    private final Map<PipelineKey, PipelinePollConfig> polled = new TreeMap<>();
    private final BlockingTransactionFinder transactions = new BlockingTransactionFinder();
    private final ClusterCapabilities capabilities = new ClusterCapabilities();
    private final WorkerReportPoller reportPoller = new WorkerReportPoller(workerClient);
    private final RetentionPoller retentions = new RetentionPoller();
    private final ChangelogSettingsCheck changelogSettings = new ChangelogSettingsCheck();
    private final ResponseSizeGuard sizeGuard = new ResponseSizeGuard();
    private final TopicChangeNotifier topicChanges =
        new TopicChangeNotifier(listener, telemetryStore);
    private boolean isPollRequested;
    // Another thread closes it if a poll takes too long at the end.
    private volatile Admin admin;

    ClusterPoller(KafkaCluster kafkaCluster) {
      this.kafkaCluster = kafkaCluster;
      this.thread = new TaskThread("poll " + kafkaCluster);
      // A random delay distributes the polls of different clusters.
      var randomDelay =
          Duration.ofMillis(ThreadLocalRandom.current().nextLong(interval.toMillis()));
      thread.repeat(this::poll, interval.plus(randomDelay), interval);
    }

    void watch(PipelinePollConfig pipeline) {
      thread.execute(
          () -> {
            polled.put(pipeline.key(), pipeline);
            telemetryStore.retainStages(pipeline.key(), pipeline.stageKeys());
            if (!isPollRequested) {
              isPollRequested = true;
              thread.schedule(this::poll, COALESCING_DELAY);
            }
          });
    }

    /**
     * Stops polling a pipeline and drops the history of its stages, except those that another
     * poller continues with. A running poll may have added removed stages again.
     */
    void remove(PipelineKey pipeline, Set<StageKey> continued) {
      thread.execute(
          () -> {
            polled.remove(pipeline);
            telemetryStore.retainStages(pipeline, continued);
          });
    }

    /** Stops the thread and the client after a running poll. */
    void close() {
      thread.execute(this::closeClient);
      thread.close();
    }

    /** Closing the client ends a poll that takes too long. */
    void awaitEnd() {
      if (!thread.awaitEnd(KafkaCluster.CALL_TIMEOUT)) {
        closeClient();
      }
    }

    private void closeClient() {
      if (admin != null) {
        admin.close(Duration.ofSeconds(1));
      }
    }

    private void poll() {
      isPollRequested = false;
      if (polled.isEmpty()) {
        return;
      }
      var began = clock.instant();
      try {
        pollOnce();
      } finally {
        // Evaluate the pipelines even if the poll failed, because their old observations become
        // unknown.
        listener.onPolled(Set.copyOf(polled.keySet()));
        listener.onPollDuration(Duration.between(began, clock.instant()));
      }
    }

    private void pollOnce() {
      var podsByStage = new HashMap<StagePollConfig, List<WorkerPod>>();
      for (var pipeline : polled.values()) {
        for (var stage : pipeline.stages()) {
          ErrorBoundary.run(
              pipeline.key(),
              () ->
                  podsByStage.put(
                      stage,
                      pods.apply(stage.key()).stream().filter(pod -> !pod.terminating()).toList()));
        }
      }
      var reports =
          reportPoller.pollAll(podsByStage.values().stream().flatMap(List::stream).toList());
      var clusterPoll = pollCluster();
      var observedWorkers = reports.join();
      var now = clock.instant();
      podsByStage.forEach(
          (stage, ofStage) -> {
            var workers = ofStage.stream().map(pod -> observedWorkers.get(pod).at(now)).toList();
            ErrorBoundary.run(
                stage.key().pipeline(), () -> record(stage, clusterPoll, workers, now));
          });
    }

    private ClusterPoll pollCluster() {
      var connectivity = openClient();
      var changelogs = new ChangelogProvisioner(polled.values(), telemetryStore);
      var clusterPoll =
          new ClusterPoll(
              admin, transactions, retentions, capabilities, changelogs, changelogSettings);
      clusterPoll.connectivity = connectivity;
      if (connectivity.isReachable()) {
        clusterPoll.run(polled.values(), clock.instant());
      }
      if (clusterPoll.clusterId != null) {
        onClusterId(kafkaCluster, polled.keySet(), clusterPoll.clusterId);
      }
      var refusal = sizeGuard.takeRefusal();
      if (clusterPoll.connectivity.isReachable()) {
        clusterPoll.partitionIncreases.forEach(
            increase -> topicChanges.partitionsAdded(polled.values(), increase));
        topicChanges.topicsCreated(polled.values(), clusterPoll.createdTopics);
        topicChanges.warn(polled.values(), clusterPoll.topicWarnings, changelogs);
      } else {
        clusterPoll.connectivity = refusal.orElse(clusterPoll.connectivity);
      }
      return clusterPoll;
    }

    private void record(
        StagePollConfig stage,
        ClusterPoll clusterPoll,
        List<WorkerObservation> workers,
        Instant now) {
      var connectivity = clusterPoll.connectivity;
      telemetryStore.record(
          stage.key(),
          stage.windowLength(),
          connectivity.isReachable()
              ? clusterPoll.observationOf(
                  polled.get(stage.key().pipeline()),
                  stage,
                  workers,
                  sharedNames.sharedBy(stage),
                  now)
              : new StageObservation(
                  now,
                  connectivity,
                  stage.offsetReset(),
                  new TreeMap<>(),
                  new TreeMap<>(),
                  List.of(),
                  GroupMembers.unknown(connectivity.detail()),
                  workers,
                  StageTransactions.NONE,
                  FencingStatus.NOTHING_FOUND,
                  StageRetention.UNKNOWN,
                  StageChangelogs.NOTHING_FOUND,
                  List.of(),
                  sharedNames.sharedBy(stage)));
    }

    /**
     * Creates the client if there is none. Resolving host names can block, which only delays this
     * cluster.
     */
    private ClusterConnectivity openClient() {
      if (admin == null) {
        try {
          admin = kafkaCluster.createClient("hamstring-operator", sizeGuard);
        } catch (KafkaException refused) {
          return AdminErrorClassifier.connectivityWithoutClient(refused);
        }
      }
      return ClusterConnectivity.REACHABLE;
    }
  }

  /**
   * Receives the results of polls. Its methods must return quickly because they block the polling
   * thread.
   */
  @FunctionalInterface
  public interface PollListener {

    void onPolled(Set<PipelineKey> pipelines);

    /** Called with the duration of one poll of a cluster, including its evaluation. */
    default void onPollDuration(Duration time) {}

    /**
     * A topic has more partitions, so from now on records with the same key may go to another
     * partition.
     */
    default void onPartitionsAdded(Set<PipelineKey> pipelines, PartitionIncrease topic) {}

    /** The operator has created an input of a pipeline that none of its stages writes. */
    default void onInputCreated(PipelineKey pipeline, String topic) {}

    /**
     * Topics of a pipeline are usable, but not as its spec describes them, or a changelog has no
     * state for a partition.
     */
    default void onTopicWarning(PipelineKey pipeline, String reason, String message) {}
  }
}
