package io.hamstring.bench.time;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.bench.support.CpuByThread;
import io.hamstring.bench.support.WorkerJvm;
import io.hamstring.bench.support.WorkerProcess;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.WorkerSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The worker processes of one stage, with the rollout ConfigMap that they share. */
final class StageWorkers implements AutoCloseable {

  private final WorkerJvm jvm;
  private final Path folder;
  private final WorkerSettings settings;
  private final List<WorkerProcess> workers = new ArrayList<>();
  private int kills;

  /** Writes the entries of the ConfigMap. No worker runs until {@link #start}. */
  StageWorkers(WorkerJvm jvm, Path parent, WorkerSettings settings, Map<String, String> entries)
      throws IOException {
    this.jvm = jvm;
    this.settings = settings;
    folder = Files.createDirectories(parent.resolve(group()));
    for (var entry : entries.entrySet()) {
      setEntry(entry.getKey(), entry.getValue());
    }
  }

  /** Replaces an entry of the ConfigMap atomically, as the kubelet does. */
  void setEntry(String name, String value) throws IOException {
    var next = Files.writeString(folder.resolve(name + ".next"), value);
    Files.move(next, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  String name() {
    return settings.stage().type().id();
  }

  boolean isSort() {
    return settings.stage().type() == StageType.SORT;
  }

  String group() {
    return settings.stage().group();
  }

  List<String> inputs() {
    return settings.stage().inputs();
  }

  String pod(int number) {
    return group() + "-" + number;
  }

  String output() {
    return settings.stage().outputs().getFirst().topic();
  }

  void start(int replicas) {
    while (workers.size() < replicas) {
      workers.add(startWorker(workers.size()));
    }
  }

  private WorkerProcess startWorker(int number) {
    var variables = Map.of(WorkerPodConstants.ROLLOUT_DIR, folder.toString());
    try {
      return WorkerProcess.start(jvm, folder.resolve(pod(number)), settings, variables);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  WorkerProcess first() {
    return workers.getFirst();
  }

  /** Waits until the stage's only worker has this number of partitions. */
  void awaitPartitions(int count) {
    first().awaitPartitions(count);
  }

  /** Sends SIGKILL to the workers in turn, and restarts the killed worker in the same pod. */
  void killOne() {
    int number = kills++ % workers.size();
    workers.get(number).close();
    workers.set(number, startWorker(number));
  }

  int kills() {
    return kills;
  }

  void requireAlive() {
    if (!workers.stream().allMatch(WorkerProcess::isAlive)) {
      throw new IllegalStateException(
          "a " + name() + " worker has exited; see its log in " + folder);
    }
  }

  /** The reports of the workers that answer. */
  List<JsonNode> reports() {
    var reports = new ArrayList<JsonNode>();
    for (var worker : workers) {
      try {
        reports.add(worker.report());
      } catch (IOException expected) {
        // The worker is still starting.
      }
    }
    return reports;
  }

  /** The sum of a field over the workers' reports. */
  long sum(String pointer) {
    return reports().stream().mapToLong(report -> report.at(pointer).asLong()).sum();
  }

  double cpuSeconds() throws IOException {
    double seconds = 0;
    for (var worker : workers) {
      seconds += CpuByThread.of(worker.pid()).total();
    }
    return seconds;
  }

  /** Lets the workers commit their last transactions and exit. */
  void stop() {
    workers.forEach(WorkerProcess::stop);
    workers.clear();
  }

  @Override
  public void close() {
    workers.forEach(WorkerProcess::close);
  }
}
