package io.hamstring.bench.state;

import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.support.WorkerJvm;
import io.hamstring.contract.settings.StateMemory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Measures deduplication with millions of keys. The builds take turns on one broker. */
public final class LargeStateRuns {

  /** The most keys that fit in the default state memory of {@link #POD_MIB} in version 0.7.0. */
  public static final int MAX_KEYS = 3_700_000;

  private static final int POD_MIB = 4096;
  private static final int DEFAULT_POD_MIB = 384;
  private static final int CAPACITY_POD_MIB = 1024;

  /** The image's share of the memory limit for the heap. */
  private static final int HEAP_PERCENT = 66;

  /** Leaves about 150 MiB of {@link #CAPACITY_POD_MIB} for the rest of the JVM. */
  private static final int LARGE_HEAP_PERCENT = 85;

  /** Below this memory limit, Java selects the serial collector. */
  private static final int G1_POD_MIB = 1792;

  private static final String SERIAL_COLLECTOR = "-XX:+UseSerialGC";

  /** With these options, a full collection leaves no garbage behind. */
  private static final List<String> LIVE_HEAP_OPTIONS =
      List.of("-Xms2g", "-Xmx2g", SERIAL_COLLECTOR, "-XX:MarkSweepDeadRatio=0", "-XX:-UseTLAB");

  /** Less than any build requires, so that {@link #capacity()} sends more keys than fit. */
  private static final int MIN_BYTES_PER_KEY = 64;

  private final BenchBroker kafka;
  private final Path folder;
  private final List<Build> builds;
  private final int keys;
  private final Map<Integer, DeduplicationStage> filledBySize = new HashMap<>();

  /** Creates the runs. The first build writes the state that all builds restore and rewind. */
  public LargeStateRuns(BenchBroker kafka, Path folder, List<Build> builds, int keys) {
    this.kafka = kafka;
    this.folder = folder;
    this.builds = builds;
    this.keys = keys;
  }

  /** A build of the worker. Its class path must also contain this module. */
  public record Build(String name, String classPath, List<String> compilerOptions) {

    /** The JVM options that the image uses in a pod of this size with two or more cores. */
    WorkerJvm inPod(int mebibytes) {
      var memory =
          Stream.of(
              "-Xmx" + mebibytes * HEAP_PERCENT / 100 + "m",
              "-XX:InitialHeapSize=" + mebibytes * 40 / 100 + "m",
              mebibytes < G1_POD_MIB ? SERIAL_COLLECTOR : "-XX:+UseG1GC",
              "-XX:+ExitOnOutOfMemoryError",
              "-XX:-UsePerfData");
      return new WorkerJvm(Stream.concat(memory, compilerOptions.stream()).toList(), classPath);
    }
  }

  /**
   * Measures how long a new worker of each build takes to restore all keys. The worker must then
   * drop 1,000 duplicates, which checks the restored state.
   */
  public void restore(int rounds) throws IOException {
    var stage = filled(keys);
    for (int round = 0; round < rounds; round++) {
      for (var build : builds) {
        stage.send(Math.min(keys, 1_000));
        print("restore", build, keys, stage.process(build.inPod(POD_MIB)));
      }
    }
    stage.requireOutput(keys);
  }

  /**
   * Measures how long a worker takes to clear its state after a rewind. Three state sizes are
   * measured: one key, a tenth of the keys, and all keys. The run with one key shows the startup
   * cost.
   */
  public void rewind() throws IOException {
    for (int size : List.of(1, keys / 10, keys)) {
      var original = filled(size);
      for (var build : builds) {
        var stage = original.rewoundCopy();
        stage.send(1);
        print("rewind", build, size, stage.process(build.inPod(POD_MIB)));
        stage.requireOutput(1);
        if (stage.changelogEnd() < 2L * size) {
          throw new IllegalStateException(
              build.name + " did not delete all keys from the changelog");
        }
      }
    }
  }

  /** Runs {@link StoreMemoryMain} with each build. */
  public void memory() throws IOException, InterruptedException {
    for (var build : builds) {
      System.out.printf("memory, %s: ", build.name);
      run(
          new WorkerJvm(LIVE_HEAP_OPTIONS, build.classPath),
          StoreMemoryMain.class,
          String.valueOf(keys));
    }
  }

  /**
   * Measures how many keys fit into a default pod, and into a 1Gi pod with the highest allowed
   * {@code stateMemoryPercent}. The bound for Kafka Streams applies to that pod's heap, and to a
   * larger one.
   */
  public void capacity() throws IOException, InterruptedException {
    for (var build : builds) {
      capacity(build, DEFAULT_POD_MIB, StateMemory.DEFAULT);
      capacity(build, CAPACITY_POD_MIB, new StateMemory(StateMemory.MAX_PERCENT));
    }
    run(
        WorkerJvm.DEFAULT_POD.withOptions(LIVE_HEAP_OPTIONS),
        StreamsCapacityMain.class,
        String.valueOf(CAPACITY_POD_MIB * HEAP_PERCENT / 100),
        String.valueOf(CAPACITY_POD_MIB * LARGE_HEAP_PERCENT / 100));
  }

  private void capacity(Build build, int mebibytes, StateMemory share) throws IOException {
    var stage = new DeduplicationStage(kafka, folder);
    long heap = ((long) mebibytes << 20) * HEAP_PERCENT / 100;
    stage.send((int) (heap * share.percent() / 100 / MIN_BYTES_PER_KEY));
    long stored = stage.fill(build.inPod(mebibytes), share);
    stage.requireOutput(stored);
    System.out.printf(
        Locale.ROOT,
        "capacity, %s: %,d keys in a %dMi pod with stateMemoryPercent: %d%n",
        build.name,
        stored,
        mebibytes,
        share.percent());
  }

  private static void run(WorkerJvm jvm, Class<?> main, String... arguments)
      throws IOException, InterruptedException {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(jvm.options());
    command.addAll(List.of("-cp", jvm.classPath(), main.getName()));
    command.addAll(List.of(arguments));
    if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
      throw new IllegalStateException(main.getSimpleName() + " failed; see above");
    }
  }

  private DeduplicationStage filled(int size) throws IOException {
    if (!filledBySize.containsKey(size)) {
      var stage = new DeduplicationStage(kafka, folder);
      stage.send(size);
      stage.process(builds.getFirst().inPod(POD_MIB));
      filledBySize.put(size, stage);
    }
    return filledBySize.get(size);
  }

  private static void print(String part, Build build, int size, DeduplicationStage.Cost cost) {
    System.out.printf(
        Locale.ROOT,
        "%s, %s: %,d keys, %.1f CPU seconds, %.1f s elapsed%n",
        part,
        build.name,
        size,
        cost.cpuSeconds(),
        cost.seconds());
  }
}
