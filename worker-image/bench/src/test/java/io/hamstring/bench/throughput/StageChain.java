package io.hamstring.bench.throughput;

import static org.awaitility.Awaitility.await;

import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.kafka.TestKafka;
import io.hamstring.worker.process.TestWorkerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** A chain of stages with one real worker process each, and the topics between them. */
final class StageChain implements AutoCloseable {

  static final int PARTITIONS = 3;

  /** The JVM options of the worker's image, with the memory of a small container. */
  private static final List<String> JVM =
      List.of("-XX:MaxRAM=384m", "-XX:MaxRAMPercentage=66", "-XX:+UseSerialGC", "-XX:-UsePerfData");

  private final List<ChainStage> steps;
  private final List<String> topics = new ArrayList<>();
  private final List<TestWorkerProcess> workers = new ArrayList<>();
  private final List<Duration> before = new ArrayList<>();
  private final long broker;
  private long began;

  private StageChain(List<ChainStage> steps, long broker) {
    this.steps = steps;
    this.broker = broker;
  }

  /**
   * Starts the workers and waits until they have partitions.
   *
   * @param batchTimeout how long the collector collects lines
   */
  static StageChain start(TestKafka kafka, Path folder, List<ChainStage> steps, String batchTimeout)
      throws IOException {
    var stageChain = new StageChain(steps, kafka.broker().pid());
    stageChain.topics.add(kafka.createTopic(PARTITIONS));
    var servers = kafka.broker().bootstrapServers();
    try {
      for (var chainStage : steps) {
        var in = stageChain.lastTopic();
        stageChain.topics.add(kafka.createTopic(PARTITIONS));
        createChangelog(servers, in);
        var settings = chainStage.settings(servers, in, stageChain.lastTopic(), batchTimeout);
        var pod = chainStage.id() + "-" + in;
        stageChain.workers.add(
            TestWorkerProcess.of(pod, folder, settings).withJvmOptions(JVM).start());
      }
      stageChain.workers.forEach(StageChain::awaitAssignment);
      stageChain.startMeasuring();
    } catch (RuntimeException | IOException failure) {
      stageChain.close();
      throw failure;
    }
    return stageChain;
  }

  /** Without this topic, a stage would run without writing its state. */
  private static void createChangelog(String servers, String input) {
    var topic =
        new NewTopic(ChangelogTopics.name(ChainStage.group(input), input), PARTITIONS, (short) 1)
            .configs(ChangelogTopics.CONFIG);
    try (var admin = Admin.create(Map.<String, Object>of("bootstrap.servers", servers))) {
      admin.createTopics(List.of(topic)).all().toCompletionStage().toCompletableFuture().join();
    }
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

  private List<Duration> processorTimes() {
    return LongStream.concat(
            workers.stream().mapToLong(worker -> worker.process().pid()), LongStream.of(broker))
        .mapToObj(StageChain::processorTime)
        .toList();
  }

  @Override
  public void close() {
    workers.forEach(TestWorkerProcess::close);
  }

  private static Duration processorTime(long pid) {
    return ProcessHandle.of(pid)
        .flatMap(process -> process.info().totalCpuDuration())
        .orElse(Duration.ZERO);
  }

  private static void awaitAssignment(TestWorkerProcess worker) {
    await()
        .pollInSameThread()
        .ignoreExceptions()
        .atMost(Duration.ofMinutes(2))
        .until(() -> worker.report().path("partitions").size() == PARTITIONS);
  }
}
