package io.hamstring.recovery.loop;

import static io.hamstring.recovery.loop.ChainTraffic.ORDERS;
import static io.hamstring.recovery.loop.ChainTraffic.PAYMENTS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.StageType;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.offsets.TimeMark;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.settings.StateMemory;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.loop.ChainTraffic.Event;
import io.hamstring.recovery.simulation.RebalanceProtocol;
import io.hamstring.recovery.simulation.SimulatedKafka;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.StageEnvironment;
import io.hamstring.time.TimeStageProvider;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs a sorted chain with the real loop and the real {@code repartition} and {@code sort} stages
 * on a simulated cluster. Workers take their steps in a random order, also within each other's
 * requests. Every step checks that no sort is full.
 */
final class ChainSimulation {

  /** The wall clock at the start, in epoch milliseconds. */
  static final long START = Instant.parse("2030-01-01T12:00:00Z").toEpochMilli();

  static final Duration LATENESS = Duration.ofSeconds(2);
  static final int PARTITIONS = 3;

  private static final String DEAD_LETTERS = "dead";
  private static final Duration STEP = Duration.ofMillis(10);
  private static final Duration LIMIT = Duration.ofMinutes(30);

  final SimulatedKafka kafka;
  final List<ChainStage> stages = new ArrayList<>();

  /** A random worker is killed once in so many steps; 0 for never. */
  int killsOneIn;

  int kills;

  /** The headers of each source record. */
  List<RecordHeader> sourceHeaders = List.of();

  private final MemoryBudget memory;
  private final List<Event> events = new ArrayList<>();
  private final ArrayDeque<Event> future = new ArrayDeque<>();
  private boolean isNested;

  ChainSimulation(long seed, long heap) {
    var protocols = RebalanceProtocol.values();
    kafka = SimulatedKafka.empty(seed, protocols[(int) (seed % protocols.length)]);
    kafka.maxFetchRecords(100);
    kafka.whileWaiting(this::actDuringRequest);
    memory = new MemoryBudget(heap);
    List.of(ORDERS, PAYMENTS, DEAD_LETTERS)
        .forEach(topic -> kafka.create(topic, PARTITIONS, Integer.MAX_VALUE));
  }

  long stateMemory() {
    return memory.state(StateMemory.DEFAULT);
  }

  /** The workers' wall clock. */
  long now() {
    return START + kafka.now() / 1_000_000;
  }

  // The pipeline

  /** Appends a {@code repartition} stage. As the first stage, it takes the time from the value. */
  ChainStage repartition(String keyPointer) {
    var config =
        stages.isEmpty()
            ? Map.<String, Object>of("key", keyPointer, "timestamp", "/at")
            : Map.<String, Object>of("key", keyPointer);
    return builtIn(nextStage().type(StageType.REPARTITION).config(config));
  }

  ChainStage sort() {
    return sort(nextStage());
  }

  /** Adds a {@code sort} stage that reads a source. */
  ChainStage sortOfOrders() {
    return sort(nextStage().inputs(List.of(ORDERS)));
  }

  private ChainStage sort(WorkerSettingsBuilder settings) {
    var lateness = LATENESS.toSeconds() + "s";
    var sort =
        builtIn(
            settings.type(StageType.SORT).config(Map.of("lateness", lateness, "late", "reject")));
    var stage = sort.settings.stage();
    kafka.create(
        ChangelogTopics.name(stage.group(), stage.inputs().getFirst()),
        PARTITIONS,
        Integer.MAX_VALUE);
    return sort;
  }

  /** The settings of the next stage, which reads the last one or the sources. */
  WorkerSettingsBuilder nextStage() {
    var name = "stage" + stages.size();
    kafka.createReadable(name + "-out", PARTITIONS);
    return new WorkerSettingsBuilder()
        .name(name)
        .group(name)
        .inputs(stages.isEmpty() ? List.of(ORDERS, PAYMENTS) : List.of(stages.getLast().output()))
        .outputs(List.of(new Output(name + "-out", StageType.CUSTOM)))
        .onPoison(new OnPoison(2, DEAD_LETTERS, OnPoison.Then.STOP));
  }

  private ChainStage builtIn(WorkerSettingsBuilder settings) {
    InstantSource clock = () -> Instant.ofEpochMilli(now());
    var environment = new StageEnvironment(clock.withZone(ZoneOffset.UTC), null, null);
    return add(settings, () -> new TimeStageProvider().create(settings.buildStage(), environment));
  }

  /** Appends a stage, and gives all stages their part in the chain, as the operator does. */
  ChainStage add(WorkerSettingsBuilder settings, Supplier<StageProcessor<?>> processors) {
    stages.add(new ChainStage(kafka, settings.build(), processors, memory));
    var types = stages.stream().map(stage -> stage.settings.stage().type()).toList();
    int sort = types.indexOf(StageType.SORT);
    for (int index = 0; sort >= 0 && index < stages.size(); index++) {
      stages.get(index).chain = partOf(index, sort);
    }
    return stages.getLast();
  }

  private TimeChain partOf(int index, int sort) {
    var stage = stages.get(index);
    var inputs = stage.settings.stage().inputs();
    var upstream = new ArrayList<TimeChain.Upstream>();
    if (index > 0) {
      var writer = stages.get(index - 1).settings.stage();
      upstream.add(
          new TimeChain.Upstream(
              writer.name(), writer.group(), writer.inputs(), inputs.getFirst(), false));
    }
    return new TimeChain(
        index == 0 ? inputs : List.of(),
        upstream,
        index <= sort ? List.of(stage.output()) : List.of(),
        index < sort ? stateMemory() / 2 / sort : 0,
        false,
        OptionalLong.empty());
  }

  // Running

  /** Writes each record at its arrival. Those from the past form a backlog. */
  void feed(ChainTraffic traffic) {
    events.addAll(traffic.events());
    future.addAll(traffic.events());
    writeArrivals();
  }

  private void writeArrivals() {
    while (!future.isEmpty() && future.peek().arrival() <= now()) {
      var event = future.poll();
      var value = event.json().getBytes(UTF_8);
      kafka.write(event.partition(), event.timestamp(), null, value, sourceHeaders);
    }
  }

  void runFor(Duration time) {
    long end = now() + time.toMillis();
    runUntil(() -> now() >= end);
  }

  void runUntil(BooleanSupplier isDone) {
    for (long end = now() + LIMIT.toMillis(); !isDone.getAsBoolean(); step()) {
      if (now() > end) {
        throw new AssertionError(
            "the chain is stuck: " + stages.stream().flatMap(ChainStage::reports).toList());
      }
    }
  }

  /** Runs until the last stage has published a time after the newest record. */
  void runToEnd() {
    long newest = events.stream().mapToLong(Event::timestamp).max().orElseThrow();
    runUntil(() -> timeOf(stages.getLast()) > newest);
  }

  /** The time that a stage has published, or 0. */
  long timeOf(ChainStage stage) {
    return kafka.partitions(stage.settings.stage().inputs()).stream()
        .mapToLong(
            partition ->
                kafka.offset(partition).map(at -> TimeMark.in(at.metadata()).orElse(0)).orElse(0L))
        .min()
        .orElseThrow();
  }

  private void step() {
    kafka.advanceTime(STEP);
    for (var stage : stages) {
      for (int index = 0; index < stage.workers.size(); index++) {
        writeArrivals();
        stage.workers.get(index).client.heartbeat();
        stage.workers.get(index).step();
      }
      stage
          .reports()
          .flatMap(report -> ReportedProblem.find(report, ProblemCode.STATE_MEMORY).stream())
          .findFirst()
          .ifPresent(
              full -> {
                throw new AssertionError("the sort is full: " + full.detail());
              });
    }
  }

  private void actDuringRequest() {
    writeArrivals();
    var random = kafka.random();
    var stage = stages.get(random.nextInt(stages.size()));
    if (isNested || stage.workers.isEmpty()) {
      return;
    }
    int index = random.nextInt(stage.workers.size());
    if (killsOneIn > 0 && random.nextInt(killsOneIn) == 0) {
      kills++;
      stage.kill(index);
    } else if (random.nextInt(4) == 0) {
      isNested = true;
      stage.workers.get(index).step();
      isNested = false;
    }
  }

  // Results

  /**
   * Checks that the sort has written exactly these outputs for each record, ordered by timestamp
   * and then by the record's place in its source.
   */
  void assertSorted(
      ChainStage sort, Function<Event, String> key, Function<Event, List<String>> values) {
    assertThat(kafka.outputs(DEAD_LETTERS).size()).as("late records").isZero();
    var order = Comparator.comparingLong(Event::timestamp).thenComparing(Event::partition);
    for (var partition : kafka.partitions(List.of(sort.output()))) {
      var expected =
          events.stream()
              .filter(
                  event ->
                      SimulatedKafka.partitionOf(key.apply(event).getBytes(UTF_8), PARTITIONS)
                          == partition.number())
              .sorted(order)
              .flatMap(
                  event ->
                      values.apply(event).stream()
                          .map(value -> line(event.timestamp(), key.apply(event), value)))
              .toList();
      assertSame(partition, expected);
    }
  }

  /** Checks a chain whose last {@code repartition} stage keys by shop. */
  void assertSortedByShop(ChainStage sort) {
    assertSorted(sort, event -> "s" + event.shop(), event -> List.of(event.json()));
  }

  private void assertSame(Partition partition, List<String> expected) {
    var written = kafka.committedRecords(partition).stream().map(ChainSimulation::line).toList();
    for (int i = 0; i < Math.min(written.size(), expected.size()); i++) {
      assertThat(written.get(i)).as("record %d of %s", i, partition).isEqualTo(expected.get(i));
    }
    assertThat(written.size()).as("records in %s", partition).isEqualTo(expected.size());
  }

  private static String line(InputRecord record) {
    return line(record.timestamp(), record.keyText(), record.text());
  }

  private static String line(long timestamp, String key, String value) {
    return timestamp + " " + key + " " + value;
  }
}
