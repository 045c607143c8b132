package io.hamstring.e2e.soak;

import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.e2e.scale.ContainerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Samples every {@link Quantity}, and fails if a container has exited. Not thread-safe. */
final class Sampler {

  private static final Pattern TOTAL_BYTES = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");

  /**
   * The number of full garbage collections per sample. The serial collector compacts the heap
   * completely only in every fourth full collection; the others leave some dead space.
   */
  private static final int COLLECTIONS = 4;

  private final List<WatchedPod> pods;
  private final Resource<HamstringPipeline> pipeline;
  private final Path folder;
  private final Map<String, Trend> trends = new LinkedHashMap<>();

  Sampler(List<WatchedPod> pods, Resource<HamstringPipeline> pipeline, Path folder) {
    this.pods = pods;
    this.pipeline = pipeline;
    this.folder = folder;
  }

  void sample(int minute) throws IOException {
    for (var watched : pods) {
      var name = watched.name();
      var status = watched.pod().getStatus();
      var jvm = ContainerProcess.of(status.getContainerStatuses().getFirst());
      addProcess(name, jvm);
      add(
          name,
          Quantity.LIVE_HEAP,
          liveBytes(jvm, folder.resolve(name + "-" + minute + ".txt")) / 1024);
      add(name, Quantity.METRIC_SERIES, watched.metricSeries());
      status
          .getInitContainerStatuses()
          .forEach(sidecar -> addProcess("sidecar of " + name, ContainerProcess.of(sidecar)));
    }
    add("pipeline", Quantity.STATUS, Serialization.asJson(pipeline.get().getStatus()).length());
    Files.write(folder.resolve("samples.tsv"), trends().stream().map(Sampler::row).toList());
  }

  List<Trend> trends() {
    return List.copyOf(trends.values());
  }

  private void addProcess(String name, ContainerProcess process) {
    add(name, Quantity.RESIDENT_MEMORY, process.status("VmRSS"));
    add(name, Quantity.THREADS, process.status("Threads"));
    add(name, Quantity.OPEN_FILES, process.openFiles());
  }

  private void add(String subject, Quantity quantity, long value) {
    trends
        .computeIfAbsent(subject + quantity, _ -> new Trend(subject, quantity, new ArrayList<>()))
        .samples()
        .add(value);
  }

  /** The live heap in bytes. Measuring it triggers full collections. */
  private static long liveBytes(ContainerProcess jvm, Path histogram) throws IOException {
    jvm.diagnose(
        histogram, Collections.nCopies(COLLECTIONS, "GC.class_histogram").toArray(String[]::new));
    return TOTAL_BYTES
        .matcher(Files.readString(histogram))
        .results()
        .mapToLong(total -> Long.parseLong(total.group(1)))
        .min()
        .orElseThrow(() -> new IllegalStateException("jcmd has failed; see " + histogram));
  }

  private static String row(Trend trend) {
    return Stream.concat(Stream.of(trend.subject(), trend.quantity()), trend.samples().stream())
        .map(Object::toString)
        .collect(Collectors.joining("\t"));
  }
}
