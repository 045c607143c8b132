package io.hamstring.bench.time;

import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.support.StageSettings;
import io.hamstring.bench.support.WorkerJvm;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.settings.PacingAllowance;
import io.hamstring.contract.settings.StateMemory;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Creates stages as the operator does: their topics, settings and rollout ConfigMap.
 *
 * @param servers the address of the broker for workers, which can be that of a relay
 * @param folder the directory for the workers' files and logs
 */
public record Testbed(BenchBroker kafka, String servers, Path folder, int heapMebibytes) {

  /** The maximum heap of a worker in a pod with the default memory limit. */
  public static final int DEFAULT_HEAP_MEBIBYTES = 254;

  private static final Map<String, Object> REPARTITION =
      Map.of("key", Events.KEY_POINTER, "timestamp", Events.TIME_POINTER);

  public Testbed(BenchBroker kafka, Path folder, int heapMebibytes) {
    this(kafka, kafka.servers(), folder, heapMebibytes);
  }

  /** The nominal state memory of a worker. The JVM's own limit is slightly lower. */
  long stateMemoryBytes() {
    return ((long) heapMebibytes << 20) * StateMemory.DEFAULT.percent() / 100;
  }

  Testbed through(String otherServers) {
    return new Testbed(kafka, otherServers, folder, heapMebibytes);
  }

  /** Creates a source topic that contains all events. */
  String backlog(Events events) {
    var source = kafka.newTopic("events", events.spread().partitions);
    kafka.write(events.count(), number -> events.record(source, number));
    return source;
  }

  /** A {@code repartition} stage that reads {@code source}, and a {@code sort} stage behind it. */
  SortedChain chain(String source, int partitions, Duration lateness) throws IOException {
    return chain(List.of(source), partitions, lateness);
  }

  SortedChain chain(List<String> sources, int partitions, Duration lateness) throws IOException {
    var keyed = kafka.newTopic("keyed", partitions);
    long allowance = PacingAllowance.of(stateMemoryBytes(), 1);
    var repartition =
        workers(
            stage(StageType.REPARTITION, sources, REPARTITION, new Output(keyed, StageType.SORT)),
            new TimeChain(
                sources, List.of(), List.of(keyed), allowance, false, OptionalLong.empty()));
    return new SortedChain(repartition, sort(repartition, partitions, lateness));
  }

  /** A new {@code sort} stage whose output has the headers for a reader in the chain. */
  StageWorkers sort(StageWorkers upstream, int partitions, Duration lateness) throws IOException {
    var sorted = new Output(kafka.newTopic("sorted", partitions), StageType.CUSTOM);
    var config = Map.<String, Object>of("lateness", lateness.toMillis() + "ms", "late", "forward");
    var stage = stage(StageType.SORT, List.of(upstream.output()), config, sorted);
    createChangelog(stage, partitions);
    return workers(stage, following(upstream, List.of(sorted.topic())));
  }

  /**
   * A new stateful stage that reads a {@code sort} stage.
   *
   * @param processor the name of its class, or null for a sidecar
   */
  StageWorkers sortReader(StageWorkers sort, String processor, Map<String, Object> config)
      throws IOException {
    int partitions = kafka.partitionCount(sort.output());
    var output = kafka.newTopic("fired", partitions);
    var stage = StageSettings.custom(processor, output, sort.output(), output, config);
    createChangelog(stage, partitions);
    return workers(stage, following(sort, List.of()));
  }

  private static TimeChain following(StageWorkers upstream, List<String> timedOutputs) {
    var writer =
        new TimeChain.Upstream(
            upstream.name(),
            upstream.group(),
            upstream.inputs(),
            upstream.output(),
            upstream.isSort());
    return new TimeChain(List.of(), List.of(writer), timedOutputs, 0, false, OptionalLong.empty());
  }

  /** A {@code repartition} stage outside any chain. */
  StageWorkers plainRepartition(String source, int partitions) throws IOException {
    var output = new Output(kafka.newTopic("unsorted", partitions), StageType.CUSTOM);
    return workers(
        stage(StageType.REPARTITION, List.of(source), REPARTITION, output), TimeChain.NONE);
  }

  /** A {@link CountPerKey} stage outside any chain. */
  StageWorkers count(String input, int partitions) throws IOException {
    var output = kafka.newTopic("counts", partitions);
    var stage = StageSettings.custom(CountPerKey.class, output, input, output);
    createChangelog(stage, partitions);
    return workers(stage, TimeChain.NONE);
  }

  /** A stage whose group has the name of its output topic. */
  private static Stage stage(
      StageType type, List<String> inputs, Map<String, Object> config, Output output) {
    return StageSettings.stage(type, output.topic(), inputs, config, List.of(output));
  }

  private void createChangelog(Stage stage, int partitions) {
    var changelog = ChangelogTopics.name(stage.group(), stage.inputs().getFirst());
    kafka.createTopic(changelog, partitions, ChangelogTopics.CONFIG);
  }

  private StageWorkers workers(Stage stage, TimeChain chain) throws IOException {
    var settings = StageSettings.of(servers, stage, Audit.OFF);
    return new StageWorkers(jvm(), folder, settings, Map.of(TimeChain.ENTRY, chain.format()));
  }

  private WorkerJvm jvm() {
    if (heapMebibytes == DEFAULT_HEAP_MEBIBYTES) {
      return WorkerJvm.DEFAULT_POD;
    }
    var heap =
        Stream.of("-Xmx" + heapMebibytes + "m", "-XX:InitialHeapSize=" + heapMebibytes + "m");
    return WorkerJvm.DEFAULT_POD.withOptions(
        Stream.concat(WorkerJvm.DEFAULT_POD.options().stream(), heap).toList());
  }
}
