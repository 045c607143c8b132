package io.hamstring.bench.throughput;

import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.support.WorkerProcess;
import io.hamstring.contract.names.ChangelogTopics;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** A chain of stages with one real worker process each, and the topics between them. */
final class StageChain implements AutoCloseable {

  static final int PARTITIONS = 3;

  private final List<ChainStage> steps;
  private final List<String> topics = new ArrayList<>();
  private final List<WorkerProcess> workers = new ArrayList<>();
  private final List<Duration> before = new ArrayList<>();
  private final long broker;
  private long began;

  private StageChain(List<ChainStage> steps, long broker) {
    this.steps = steps;
    this.broker = broker;
  }

  /** Starts the workers and waits until they have partitions. */
  static StageChain start(
      BenchBroker kafka, ChainSettings chain, Path folder, List<ChainStage> steps)
      throws IOException {
    var stageChain = new StageChain(steps, kafka.pid());
    stageChain.topics.add(kafka.newTopic("topic", PARTITIONS));
    var servers = kafka.servers();
    try {
      for (var chainStage : steps) {
        var in = stageChain.lastTopic();
        stageChain.topics.add(kafka.newTopic("topic", PARTITIONS));
        createChangelog(kafka, in);
        var settings = chainStage.settings(servers, in, stageChain.lastTopic(), chain);
        var pod = chainStage.id() + "-" + in;
        stageChain.workers.add(
            WorkerProcess.start(chain.jvm(), folder.resolve(pod), settings, Map.of()));
      }
      stageChain.workers.forEach(worker -> worker.awaitPartitions(PARTITIONS));
      stageChain.startMeasuring();
    } catch (RuntimeException | IOException failure) {
      stageChain.close();
      throw failure;
    }
    return stageChain;
  }

  /** Without this topic, a stage would run without writing its state. */
  private static void createChangelog(BenchBroker kafka, String input) {
    kafka.createTopic(
        ChangelogTopics.name(ChainStage.group(input), input), PARTITIONS, ChangelogTopics.CONFIG);
  }

  String firstTopic() {
    return topics.get(0);
  }

  String lastTopic() {
    return topics.get(topics.size() - 1);
  }

  List<String> topics() {
    return List.copyOf(topics);
  }

  /** Waits until all records of the first topic have passed the whole chain. */
  void awaitDone(GroupProgress groupProgress) {
    topics.subList(0, steps.size()).forEach(groupProgress::awaitCommitted);
  }

  void startMeasuring() {
    before.clear();
    before.addAll(processorTimes());
    began = System.nanoTime();
  }

  /** Seconds since {@link #startMeasuring}. */
  double elapsedSeconds() {
    return (System.nanoTime() - began) / 1e9;
  }

  /** CPU time since {@link #startMeasuring} of each worker, followed by that of the broker. */
  List<Duration> cpuTimes() {
    var now = processorTimes();
    return IntStream.range(0, now.size()).mapToObj(i -> now.get(i).minus(before.get(i))).toList();
  }

  /** The most memory that each worker has had, in MiB. */
  LongSummaryStatistics peakMemory() throws IOException {
    var peaks = new LongSummaryStatistics();
    for (var worker : workers) {
      peaks.accept(worker.peakResidentKibibytes() / 1024);
    }
    return peaks;
  }

  private List<Duration> processorTimes() {
    return LongStream.concat(workers.stream().mapToLong(WorkerProcess::pid), LongStream.of(broker))
        .mapToObj(StageChain::processorTime)
        .toList();
  }

  @Override
  public void close() {
    workers.forEach(WorkerProcess::close);
  }

  private static Duration processorTime(long pid) {
    return ProcessHandle.of(pid)
        .flatMap(process -> process.info().totalCpuDuration())
        .orElse(Duration.ZERO);
  }
}
