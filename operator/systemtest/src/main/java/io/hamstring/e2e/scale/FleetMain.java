package io.hamstring.e2e.scale;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.hamstring.broker.BrokerCertificates;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.BrokerSecurity;
import io.hamstring.operator.KubernetesClientFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The program behind {@code .ci/fleet-benchmark}, which provides the cluster and the operator. */
@Command(name = "fleet-benchmark", mixinStandardHelpOptions = true)
public final class FleetMain implements Callable<Integer> {

  private static final String SESSION_MS = Long.toString(Duration.ofHours(2).toMillis());

  @Mixin private FleetOptions options;

  @Option(names = "--folder", required = true, hidden = true)
  private Path folder;

  private FleetMain() {}

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new FleetMain()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException, ExecutionException {
    var security = security();
    // Use a long request timeout. The Kubernetes client retries a request that timed out, and the
    // retry would fail with HTTP 409 (Conflict) if the first attempt had succeeded.
    var config = new ConfigBuilder(Config.autoConfigure(null)).withRequestTimeout(60_000).build();
    try (var broker = BrokerProcess.start(brokerOptions().with(security));
        var admin = Admin.create(Map.of("bootstrap.servers", broker.internalServers()));
        var client = KubernetesClientFactory.create(config);
        // The wildcard address is safe, because the cluster has its own network.
        var servers = new WorkerServers(new InetSocketAddress(8080))) {
      // Make Kafka create its internal topics, as real workers would have.
      admin.fenceProducers(List.of("first")).all().get();
      admin.listConsumerGroupOffsets("first").all().get();
      var user = FleetSpecs.SHARED_USER;
      client.resource(FleetSpecs.secret(user, FleetSpecs.passwordOf(user))).create();
      if (options.hasTls) {
        var authority = Files.readString(security.certificates().authority());
        client.resource(FleetSpecs.secret(FleetSpecs.AUTHORITY, authority)).create();
      }
      var specs = new FleetSpecs(options, broker.bootstrapServers());
      var fleet =
          new SimulatedFleet(client, specs, servers, new GroupJoiner(broker.internalServers()));
      new FleetBenchmark(options, fleet, admin, System.out).run();
    }
    return 0;
  }

  private BrokerSecurity security() {
    var users =
        Stream.concat(
            Stream.of(FleetSpecs.SHARED_USER),
            IntStream.range(0, options.pipelines).mapToObj(FleetSpecs::nameOf));
    var scram =
        BrokerSecurity.scramSha512(
            users.collect(Collectors.toMap(user -> user, FleetSpecs::passwordOf)));
    return options.hasTls
        ? scram.withTls(BrokerCertificates.in(folder.resolve("certificates")))
        : scram;
  }

  private BrokerOptions brokerOptions() {
    return BrokerOptions.forTests(folder.resolve("broker"))
        .withJvmOptions(List.of("-Xms1g", "-Xmx2g", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"))
        .with("group.consumer.session.timeout.ms", SESSION_MS)
        .with("group.consumer.max.session.timeout.ms", SESSION_MS)
        .with("group.consumer.assignment.interval.ms", "0")
        .with("log.index.size.max.bytes", "4096");
  }
}
