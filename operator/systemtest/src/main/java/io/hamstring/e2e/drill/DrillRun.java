package io.hamstring.e2e.drill;

import com.sun.management.OperatingSystemMXBean;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.broker.ChildProcess;
import io.hamstring.cli.audit.Audit;
import io.hamstring.cli.runtime.ExitStatus;
import io.hamstring.cli.runtime.LocalCluster;
import io.hamstring.cli.runtime.RecordFeed;
import io.hamstring.cli.runtime.RecordFeed.FeedRate;
import io.hamstring.cli.runtime.RunFailedException;
import io.hamstring.cli.view.RunPage;
import io.hamstring.cli.watch.BrokerMonitor;
import io.hamstring.cli.watch.CommittedReader;
import io.hamstring.cli.watch.PipelineMonitor;
import io.hamstring.cli.watch.PipelineSettings;
import io.hamstring.contract.records.SourceRecordIds;
import io.hamstring.e2e.drill.DrillOptions.Fault;
import io.hamstring.e2e.drill.DrillOptions.Fencing;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * One run of the drill: disturbs one of three workers under load, and measures how long its
 * partitions make no progress. All times are seconds since the start of the feed.
 */
final class DrillRun {

  private static final String NAMESPACE = "drill";
  private static final String STAGE = "work";
  private static final int WORKERS = 3;
  private static final int PARTITIONS = 6;
  private static final String PIPELINE =
      """
      apiVersion: hamstring.io/v1alpha1
      kind: HamstringPipeline
      metadata: {name: %1$s}
      spec:
        kafka: {bootstrapServers: '%2$s', groupProtocol: %3$s, topics: {partitions: 6, replicationFactor: 1}}
        audit: {recordIds: true, topic: %1$s-audit}
        fencing: {enabled: %4$s}
        stages:
          - name: work
            type: custom
            processor: {className: io.hamstring.e2e.drill.DrillProcessor}
            inputs: {topics: [%1$s-in]}
            outputs: {topics: [%1$s-out]}
            replicas: %6$d
            standby: %5$d
      """;

  private static final Duration POLL_TIMEOUT = Duration.ofMillis(20);
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  /**
   * Longer than the heartbeat interval of the protocol consumer, so that any point of it occurs.
   */
  private static final double MAX_DELAY = 6;

  private static final double FREEZE_SECONDS = 60;
  private static final double MAX_TAKEOVER = 120;

  /** Members learn of a rebalance within 5 s, so its effects are visible by then. */
  private static final double SECONDS_AFTER_TAKEOVER = 12;

  private final LocalCluster cluster;
  private final DrillOptions options;
  private final String name;
  private final Random random;
  private final RunPage page;
  private final PipelineMonitor pipelineMonitor;
  private final OperatingSystemMXBean operatingSystem =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final TakeoverMeter meter;
  private RecordFeed feed;
  private CommittedReader outputs;

  /**
   * The result of a run.
   *
   * @param victim the disturbed worker; empty if all were disturbed
   * @param takeoverSeconds from the fault until another worker committed an output for each
   *     partition of the victim; null if one was never taken over
   * @param interruptionSeconds longest time without output of a partition that had a running worker
   * @param interruptionByReturnSeconds the same since the victim started again; null if it did not
   * @param cpuLoad share of the machine's CPU time that was used; on a busy machine, everything
   *     takes longer
   * @param fenced Events about healthy workers that the operator fenced
   */
  record Result(
      String victim,
      Double takeoverSeconds,
      double interruptionSeconds,
      Double interruptionByReturnSeconds,
      long lost,
      long doubled,
      boolean exactlyOnce,
      double cpuLoad,
      List<String> fenced) {

    boolean isPassed(DrillOptions options) {
      boolean inTime =
          options.maxTakeover == null
              || options.fencing == Fencing.OFF
              || takeoverSeconds != null
                  && takeoverSeconds * 1_000 <= options.maxTakeover.toMillis();
      return exactlyOnce && fenced.isEmpty() && inTime;
    }

    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "takeover %s s, interruption %.2f s%s, lost %d, doubled %d, healthy workers fenced %d,"
              + " CPU %.0f %% busy",
          takeoverSeconds == null ? "more than " + MAX_TAKEOVER : "%.2f".formatted(takeoverSeconds),
          interruptionSeconds,
          interruptionByReturnSeconds == null
              ? ""
              : " (%.2f s by the return)".formatted(interruptionByReturnSeconds),
          lost,
          doubled,
          fenced.size(),
          100 * cpuLoad);
    }
  }

  /**
   * @param name of the pipeline; must be new in the cluster
   * @param seed determines the worker and the moment
   * @param page receives which worker had which partition
   */
  DrillRun(LocalCluster cluster, DrillOptions options, String name, long seed, RunPage page) {
    this.cluster = cluster;
    this.options = options;
    this.name = name;
    // Consecutive seeds give similar first numbers.
    random = new Random(seed * 0x9E3779B97F4A7C15L);
    this.page = page;
    meter = new TakeoverMeter(workers(), PARTITIONS);
    pipelineMonitor = new PipelineMonitor(cluster.client(), NAMESPACE, name, List.of(STAGE));
  }

  private int workers() {
    return options.fault == Fault.ROLLOUT ? 1 : WORKERS;
  }

  private boolean replacesAllWorkers() {
    return options.fault == Fault.RESTART || options.fault == Fault.ROLLOUT;
  }

  Result run() throws RunFailedException, InterruptedException, IOException {
    cluster.create(
        NAMESPACE,
        PIPELINE.formatted(
            name,
            cluster.bootstrapServers(),
            options.protocol.id(),
            options.fencing == Fencing.ON,
            options.standby,
            workers()));
    try {
      await("ready workers", pipelineMonitor::isReady);
      return measure(pipelineMonitor.settings());
    } finally {
      cluster
          .client()
          .resources(HamstringPipeline.class)
          .inNamespace(NAMESPACE)
          .withName(name)
          .delete();
      await("the end of all workers", () -> cluster.kubelet().pods().isEmpty());
    }
  }

  private Result measure(PipelineSettings settings)
      throws RunFailedException, InterruptedException, IOException {
    var records =
        IntStream.iterate(0, number -> number + 1)
            .mapToObj(
                number ->
                    new ProducerRecord<byte[], byte[]>(
                        settings.inputTopic(),
                        number % PARTITIONS,
                        null,
                        Integer.toString(number).getBytes(StandardCharsets.US_ASCII)));
    try (var reader = new CommittedReader(cluster.bootstrapServers(), settings.finalTopics());
        var started =
            new RecordFeed(
                cluster.bootstrapServers(),
                records,
                FeedRate.steady((double) options.rate * workers() / WORKERS),
                "none")) {
      outputs = reader;
      feed = started;
      await("an even share of partitions for each worker", this::isSteady);
      // The next call returns the load since this one.
      operatingSystem.getCpuLoad();
      pollUntil(now() + random.nextDouble(MAX_DELAY));

      var workers = List.copyOf(meter.workers());
      var victim = replacesAllWorkers() ? "" : workers.get(random.nextInt(workers.size()));
      double fault = now();
      meter.markFault(victim, fault);
      page.addEvent(name, fault, options.fault + " " + victim);
      disturb(victim);
      observe(victim, fault, workers);
      double cpuLoad = operatingSystem.getCpuLoad();
      double interruption = meter.interruption(now());
      var byReturn = options.returnAfter == null ? null : meter.interruptionByReturn(now());

      feed.stop();
      try (var broker = new BrokerMonitor(cluster.bootstrapServers())) {
        var remaining = broker.awaitCompletion(settings, TIMEOUT);
        if (remaining.isPresent()) {
          throw new RunFailedException(ExitStatus.TIMED_OUT, "no progress: " + remaining.get());
        }
      }
      var run = new Audit.Run(feed.acknowledged(), feed.elapsed(), null, List.of());
      var audit = Audit.report(cluster.bootstrapServers(), settings, run, null);
      return new Result(
          victim,
          meter.takeover(),
          interruption,
          byReturn,
          audit.lost(),
          audit.doubled(),
          audit.exactlyOnce(),
          cpuLoad,
          fencedWorkers(victim));
    }
  }

  private void disturb(String victim) {
    var kubelet = cluster.kubelet();
    switch (options.fault) {
      case SIGTERM -> kubelet.signal(NAMESPACE, victim, ChildProcess::terminate);
      case SIGKILL -> kubelet.signal(NAMESPACE, victim, ChildProcess::kill);
      case SIGSTOP -> kubelet.signal(NAMESPACE, victim, ChildProcess::pause);
      case RESTART, ROLLOUT ->
          cluster
              .client()
              .resources(HamstringPipeline.class)
              .inNamespace(NAMESPACE)
              .withName(name)
              .patch(
                  PatchContext.of(PatchType.JSON_MERGE),
                  "{\"metadata\":{\"annotations\":{\"hamstring.io/restart\":\"work@1\"}}}");
    }
  }

  /** Reads outputs until some seconds after the takeover, or after a frozen worker was resumed. */
  private void observe(String victim, double fault, List<String> workers)
      throws RunFailedException, InterruptedException {
    if (options.fault == Fault.SIGSTOP) {
      pollUntil(fault + FREEZE_SECONDS);
      page.addEvent(name, now(), "SIGCONT");
      cluster.kubelet().signal(NAMESPACE, victim, ChildProcess::resume);
    }
    if (options.returnAfter != null) {
      pollUntil(fault + options.returnAfter.toNanos() / 1e9);
      meter.markReturn(now());
      page.addEvent(name, now(), "restart " + victim);
    }
    double deadline = (options.returnAfter == null ? fault : now()) + MAX_TAKEOVER;
    while (now() < deadline && !isOver(workers)) {
      poll();
    }
    if (options.returnAfter != null && now() >= deadline) {
      throw new RunFailedException(
          "the workers did not share the partitions evenly after %s restarted; see %s"
              .formatted(victim, cluster.folder()));
    }
    pollUntil(now() + SECONDS_AFTER_TAKEOVER);
  }

  private boolean isOver(List<String> workersBefore) {
    if (replacesAllWorkers()) {
      return meter.workers().stream().noneMatch(workersBefore::contains);
    }
    return meter.isTakenOver() && (options.returnAfter == null || meter.isSteady(now()));
  }

  /** The messages of the Events that report the removal of another worker than the victim. */
  private List<String> fencedWorkers(String victim) {
    return cluster.client().v1().events().inNamespace(NAMESPACE).list().getItems().stream()
        .filter(event -> event.getReason().equals("WorkerFenced"))
        .map(Event::getMessage)
        .filter(message -> message.contains("pod " + name + "-"))
        .filter(message -> victim.isEmpty() || !message.contains("pod " + victim + " "))
        .toList();
  }

  private boolean isSteady() {
    poll();
    return meter.isSteady(now());
  }

  private void poll() {
    for (var record : outputs.poll(POLL_TIMEOUT)) {
      var header = CommittedReader.header(record, SourceRecordIds.HEADER);
      var source = SourceRecordIds.parse(header);
      var worker = new String(record.value(), StandardCharsets.UTF_8);
      meter.add(source.partition(), worker, now());
      page.add(name, new TopicPartition(source.topic(), source.partition()), worker, now());
    }
  }

  private void pollUntil(double end) {
    while (now() < end) {
      poll();
    }
  }

  private double now() {
    return feed.elapsed().toNanos() / 1e9;
  }

  private void await(String what, BooleanSupplier condition)
      throws RunFailedException, InterruptedException {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > end || !cluster.broker().isRunning()) {
        throw new RunFailedException(
            ExitStatus.TIMED_OUT,
            "waited too long for %s; see %s".formatted(what, cluster.folder()));
      }
      Thread.sleep(POLL_TIMEOUT.toMillis());
    }
  }
}
