package io.hamstring.bench.time;

import io.hamstring.bench.time.Events.Spread;
import io.hamstring.broker.BrokerRelay;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * Measures the requests, commits and CPU time of an idle chain's workers, beside those of an idle
 * {@code repartition} worker outside any chain. A relay counts the requests.
 */
public final class IdleCost {

  private static final int PARTITIONS = Spread.UNEVEN.partitions;

  private final Map<Request, Long> requests = new ConcurrentHashMap<>();

  private record Request(String clientId, ApiKeys api) {}

  private record Usage(Map<ApiKeys, Long> requests, double cpuSeconds) {}

  private IdleCost() {}

  /** Warms up for the duration {@code span}, and then measures for as long. */
  public static void measure(Testbed testbed, Duration span)
      throws IOException, InterruptedException {
    new IdleCost().run(testbed, span);
  }

  private void run(Testbed direct, Duration span) throws IOException, InterruptedException {
    var source = direct.kafka().newTopic("events", PARTITIONS);
    try (var relay =
        new BrokerRelay(direct.servers(), null, this::count, Thread::startVirtualThread)) {
      var testbed = direct.through(relay.bootstrapServers());
      try (var chain = testbed.chain(source, PARTITIONS, Duration.ofSeconds(2));
          var plain = testbed.plainRepartition(source, PARTITIONS)) {
        plain.start(1);
        chain.startAndAwait(PARTITIONS);
        plain.awaitPartitions(PARTITIONS);
        var stages = List.of(chain.repartition(), chain.sort(), plain);
        Thread.sleep(span);
        var before = new HashMap<StageWorkers, Usage>();
        for (var stage : stages) {
          before.put(stage, usage(stage));
        }
        Thread.sleep(span);
        for (var stage : stages) {
          var name = stage.name() + (stage == plain ? " outside a chain" : "");
          print(name, before.get(stage), usage(stage), span.toMillis() / 1e3);
        }
      }
    }
  }

  private byte[] count(byte[] request, BrokerRelay.Broker broker) throws IOException {
    var header = RequestHeader.parse(ByteBuffer.wrap(request));
    requests.merge(new Request(header.clientId(), header.apiKey()), 1L, Long::sum);
    return broker.send(request);
  }

  /** The IDs of a worker's clients contain the name of its pod. */
  private Usage usage(StageWorkers stage) throws IOException {
    stage.requireAlive();
    var byApi = new TreeMap<ApiKeys, Long>();
    requests.forEach(
        (request, count) -> {
          if (request.clientId().contains(stage.pod(0))) {
            byApi.merge(request.api(), count, Long::sum);
          }
        });
    return new Usage(byApi, stage.cpuSeconds());
  }

  private static void print(String name, Usage before, Usage after, double seconds) {
    var rates = new TreeMap<ApiKeys, Double>();
    after.requests.forEach(
        (api, count) -> rates.put(api, (count - before.requests.getOrDefault(api, 0L)) / seconds));
    rates.values().removeIf(rate -> rate == 0);
    System.out.printf(
        Locale.ROOT,
        "idle %s: %.3f cores, %.1f commits/s, %.1f requests/s (%s)%n",
        name,
        (after.cpuSeconds - before.cpuSeconds) / seconds,
        rates.getOrDefault(ApiKeys.END_TXN, 0.0) + rates.getOrDefault(ApiKeys.OFFSET_COMMIT, 0.0),
        rates.values().stream().mapToDouble(Double::doubleValue).sum(),
        rates.entrySet().stream()
            .map(rate -> String.format(Locale.ROOT, "%s %.1f", rate.getKey().name, rate.getValue()))
            .collect(Collectors.joining(", ")));
  }
}
