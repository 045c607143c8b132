package io.hamstring.bench.throughput;

import io.hamstring.bench.support.BenchBroker;
import io.hamstring.support.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.function.ObjDoubleConsumer;

/**
 * Measures whole chains of DNS stages after a JIT warm-up. The chains share a broker and take turns
 * processing the same lines, so that a change in the machine's speed affects all of them.
 *
 * @param figures receives the name and the value of each figure, once in each round
 */
record WarmChains(
    BenchBroker kafka,
    LogLineProducer feed,
    GroupProgress groupProgress,
    ObjDoubleConsumer<String> figures) {

  private record Chain(String name, StageChain stages) {}

  void measure(List<ChainSettings> candidates, Path folder, int warmUp, int lines, int rounds)
      throws IOException {
    int total = warmUp + rounds * lines;
    var chains = new ArrayList<Chain>();
    try {
      for (var settings : candidates) {
        var stages = StageChain.start(kafka, settings, folder, List.of(ChainStage.values()));
        chains.add(new Chain(settings.label() + "7 whole chain", stages));
      }
      for (int first = 0; first < warmUp; first += lines) {
        var part = LogLineProducer.generate(first, Math.min(first + lines, warmUp), total, first);
        chains.forEach(chain -> write(chain, part));
        chains.forEach(chain -> chain.stages.awaitDone(groupProgress));
      }
      for (int first = warmUp; first < total; first += lines) {
        var part = LogLineProducer.generate(first, first + lines, total, first);
        for (var chain : chains) {
          round(chain, part);
        }
        Collections.reverse(chains);
      }
    } finally {
      chains.forEach(chain -> chain.stages.close());
    }
    chains.forEach(chain -> audit(chain, total));
  }

  private void write(Chain chain, List<byte[]> lines) {
    feed.write(chain.stages.firstTopic(), StageChain.PARTITIONS, lines);
  }

  private void round(Chain chain, List<byte[]> lines) throws IOException {
    var stages = chain.stages;
    long bytesBefore = kafka.storedBytes();
    stages.startMeasuring();
    write(chain, lines);
    stages.awaitDone(groupProgress);
    double seconds = stages.elapsedSeconds();
    var cpuTimes = stages.cpuTimes();
    double count = lines.size();
    figures.accept(chain.name + ": lines per second", count / seconds);
    var cpu = chain.name + ": CPU ns per line";
    figures.accept(cpu, cpuTimes.stream().mapToLong(Duration::toNanos).sum() / count);
    for (var stage : ChainStage.values()) {
      figures.accept(cpu + ", " + stage.id(), cpuTimes.get(stage.ordinal()).toNanos() / count);
    }
    figures.accept(cpu + ", broker", cpuTimes.getLast().toNanos() / count);
    figures.accept(
        chain.name + ": bytes in Kafka per line", (kafka.storedBytes() - bytesBefore) / count);
    figures.accept(chain.name + ": MiB of the largest worker", stages.peakMemory().getMax());
  }

  /** Fails unless each line was collected once, and exactly the infected clients have alerts. */
  private void audit(Chain chain, int lines) {
    var collected = new ArrayList<String>();
    kafka.read(
        chain.stages.topics().get(ChainStage.COLLECTOR.ordinal() + 1),
        batch -> collected.addAll(RecordLineage.sourcesOf(batch).recordIds()));
    int different = new HashSet<>(collected).size();
    var clients = new HashSet<String>();
    kafka.read(
        chain.stages.lastTopic(),
        alert -> clients.add(Json.line(alert.value()).orElseThrow().path("client").asText()));
    var summary =
        "%s: %d lines written, %d collected, %d of them different; alerts for %s"
            .formatted(chain.name, lines, collected.size(), different, clients);
    if (collected.size() != lines
        || different != lines
        || !clients.equals(LogLineProducer.infectedClients())) {
      throw new IllegalStateException(summary);
    }
    System.out.println(summary);
  }
}
