package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.report.TimeReport;
import io.hamstring.contract.report.TimeReport.Awaited;
import io.hamstring.contract.report.TimeReport.PartitionTime;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.operator.resources.PipelineObjects;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.ReservedPodNames;
import io.hamstring.operator.telemetry.ChainReports;
import io.hamstring.operator.telemetry.MaybeUnknownLong;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PartitionOffsets;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * The Deployment controller, one worker per Deployment, and Kafka topics with one partition and one
 * consumer group. Traffic is sparse, so that topics are often empty while their writers still run.
 */
final class SimulatedWorkers {

  private final Random random;
  private final List<Worker> workers = new ArrayList<>();
  private final Map<String, Long> ends = new TreeMap<>();
  private final Map<String, Long> committed = new HashMap<>();
  private final Map<String, Long> buffered = new TreeMap<>();
  private final Map<String, TimeChain> chains = new HashMap<>();
  private final Set<String> failingVersions = new HashSet<>();
  private final int meanSecondsToStop;
  private int started;

  private record Worker(Pod pod, WorkerSettings.Stage settings) {

    String version() {
      return ReservedPodNames.templateOf(pod.getMetadata());
    }
  }

  SimulatedWorkers(Random random) {
    this.random = random;
    meanSecondsToStop = random.nextInt(3) == 0 ? 3 : 60;
  }

  static String versionOf(Deployment deployment) {
    return ReservedPodNames.templateOf(deployment.getSpec().getTemplate().getMetadata());
  }

  List<Pod> pods() {
    return workers.stream().map(Worker::pod).toList();
  }

  List<String> versions() {
    return workers.stream().map(Worker::version).toList();
  }

  void failTrialOf(String version) {
    failingVersions.add(version);
  }

  /** The topics with records that no worker has committed. */
  List<String> topicsWithLag() {
    return ends.keySet().stream()
        .filter(topic -> ends.get(topic) > committed.getOrDefault(topic, 0L))
        .toList();
  }

  /** The input topics of sorts that have committed records without writing them. */
  List<String> topicsWithBufferedRecords() {
    return buffered.keySet().stream().filter(topic -> buffered.get(topic) > 0).toList();
  }

  void produce(String topic) {
    ends.merge(topic, 1L, Long::sum);
  }

  /** Lets one second pass. In some runs, a replaced pod lasts for many polls. */
  void advance(PipelineObjects stored) {
    var wanted = stored.deployments().stream().map(SimulatedWorkers::versionOf).toList();
    workers.removeIf(
        worker -> !wanted.contains(worker.version()) && random.nextInt(meanSecondsToStop) == 0);
    for (var deployment : stored.deployments()) {
      if (!versions().contains(versionOf(deployment)) && random.nextBoolean()) {
        stored.settingsOf(deployment).ifPresent(settings -> start(deployment, settings));
      }
    }
    for (var worker : workers) {
      // A worker that is stopping reads nothing more, but can still write its last batch.
      if (wanted.contains(worker.version()) && random.nextBoolean()) {
        readChain(worker.settings(), stored);
        worker.settings().inputs().forEach(topic -> process(worker.settings(), topic));
      }
      if (!wanted.contains(worker.version()) && random.nextInt(5) == 0 && hasBatch(worker)) {
        worker.settings().outputs().forEach(output -> produce(output.topic()));
      }
    }
  }

  /** A sort writes only what it has buffered. */
  private boolean hasBatch(Worker worker) {
    return worker.settings().type() != StageType.SORT
        || worker.settings().inputs().stream().anyMatch(topicsWithBufferedRecords()::contains);
  }

  /** The kubelet delivers a changed ConfigMap late. */
  private void readChain(WorkerSettings.Stage stage, PipelineObjects stored) {
    var entry = stored.rolloutEntriesOf(stage.name()).get(TimeChain.ENTRY);
    if (entry != null && random.nextInt(4) == 0) {
      chains.put(stage.name(), TimeChain.parse(entry).orElseThrow());
    }
  }

  /** A sort's {@code lateness} is so long that only the end of its input releases records. */
  private void process(WorkerSettings.Stage stage, String topic) {
    var chain = chains.getOrDefault(stage.name(), TimeChain.NONE);
    long lag = endOf(topic) - committed.getOrDefault(topic, 0L);
    var isSource = !topic.startsWith("pipeline-");
    var hasEnded = !isSource && chain.sources().contains(topic);
    assertThat(hasEnded && lag > 0).as("late records in %s", topic).isFalse();
    if (!chain.drains()) {
      committed.put(topic, endOf(topic));
      if (stage.type() == StageType.SORT) {
        buffered.merge(topic, lag, Long::sum);
      }
    }
    if ((chain.drains() || hasEnded)
        && buffered.getOrDefault(topic, 0L) > 0
        && random.nextInt(10) == 0) {
      buffered.put(topic, buffered.get(topic) / 2);
      stage.outputs().forEach(output -> produce(output.topic()));
    }
  }

  private long endOf(String topic) {
    return ends.getOrDefault(topic, 0L);
  }

  private void start(Deployment deployment, WorkerSettings settings) {
    var template = deployment.getSpec().getTemplate();
    var name = deployment.getMetadata().getName() + "-" + ++started;
    var pod =
        new PodBuilder()
            .withNewMetadataLike(template.getMetadata())
            .withNamespace(MockApiServer.NAMESPACE)
            .withName(name)
            .withUid(name)
            .withResourceVersion("1")
            .endMetadata()
            .withSpec(template.getSpec())
            .withNewStatus()
            .withPhase("Running")
            .addNewCondition()
            .withType("Ready")
            .withStatus("True")
            .endCondition()
            .addNewContainerStatus()
            .withName(WorkerPodConstants.CONTAINER)
            .withReady(true)
            .withNewState()
            .withNewRunning(StageObservations.T0.toString())
            .endState()
            .endContainerStatus()
            .endStatus()
            .build();
    workers.add(new Worker(pod, settings.stage()));
  }

  /** Reads a stage's offsets and reports now. The result takes the second when the poll ends. */
  LongFunction<StageObservation> poll(PipelineStage stage) {
    var partitions = new TreeMap<Partition, PartitionOffsets>();
    for (var topic : stage.inputTopics()) {
      var end = MaybeUnknownLong.of(endOf(topic));
      var position = MaybeUnknownLong.of(committed.getOrDefault(topic, 0L));
      partitions.put(
          new Partition(topic, 0),
          new PartitionOffsets(position, MaybeUnknownLong.of(0), end, end));
    }
    var reports =
        workers.stream()
            .filter(worker -> worker.settings().name().equals(stage.name()))
            .map(worker -> Map.entry(reportOf(worker), timeOf(worker.settings())))
            .toList();
    return second -> {
      var seen = StageObservations.at(second);
      reports.forEach(
          report ->
              seen.worker(
                  ChainReports.with(report.getKey().at(second), report.getValue().orElse(null))));
      return with(partitions, seen.build());
    };
  }

  private static StageObservation with(
      SortedMap<Partition, PartitionOffsets> partitions, StageObservation seen) {
    return new StageObservation(
        seen.at(),
        seen.cluster(),
        seen.offsetReset(),
        partitions,
        seen.origins(),
        seen.topicProblems(),
        seen.hasCreatedTopics(),
        seen.missingPermissions(),
        seen.group(),
        seen.workers(),
        seen.transactions(),
        seen.fencing(),
        seen.retention(),
        seen.changelogs(),
        seen.unavailableFeatures(),
        seen.sharedNames());
  }

  private Optional<TimeReport> timeOf(WorkerSettings.Stage stage) {
    if (stage.type() != StageType.SORT) {
      return Optional.empty();
    }
    var drains = chains.getOrDefault(stage.name(), TimeChain.NONE).drains();
    var partitions = new ArrayList<PartitionTime>();
    for (var topic : stage.inputs()) {
      long records = buffered.getOrDefault(topic, 0L);
      var awaited = drains && records == 0 ? Awaited.DRAINED : Awaited.UPSTREAM;
      var time = StageObservations.T0;
      partitions.add(new PartitionTime(topic, 0, time, time, null, false, awaited, records, null));
    }
    return Optional.of(new TimeReport(partitions, null, null, 0));
  }

  /** No worker ever proves its version. */
  private Report reportOf(Worker worker) {
    var report = Report.of(worker.pod().getMetadata().getName(), 1).recordsIn(0);
    return failingVersions.contains(worker.version()) ? report.onTrial("fails") : report.onTrial();
  }
}
