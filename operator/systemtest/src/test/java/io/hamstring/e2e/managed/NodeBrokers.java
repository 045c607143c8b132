package io.hamstring.e2e.managed;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.broker.BrokerCertificates;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.BrokerSecurity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/** Brokers that run on the node of the {@link IsolatedCluster}, where its pods reach them. */
final class NodeBrokers {

  /** The listener without a login. One broker runs at a time. */
  static final String INTERNAL = "127.0.0.1:9092";

  private static final String CONTROLLER = "127.0.0.1:9093";
  private static final int PORT = 9098;
  static final String ADDRESS = IamLoginServer.HOST + ":" + PORT;

  private NodeBrokers() {}

  /** Kafka 3.7 with SCRAM. The Secret {@code user} gets the password. */
  static BrokerProcess startOldest(Path folder) throws IOException {
    IsolatedCluster.run("kubectl create secret generic user --from-literal=password=secret");
    return start(
        BrokerOptions.forTests(folder)
            .withKafka(Path.of("worker-image/older-brokers/3.7/target/kafka"))
            .with(BrokerSecurity.scramSha512(Map.of("user", "secret"))));
  }

  /** The newest Kafka with IAM and short sessions. The Secret {@code ca} gets its authority. */
  static BrokerProcess startMsk(Path folder) throws IOException {
    var certificates = BrokerCertificates.in(folder);
    IsolatedCluster.run("kubectl create secret generic ca --from-file=" + certificates.authority());
    return start(
        BrokerOptions.forTests(folder)
            .withKafka(jarsWithIam(folder.resolve("jars")))
            .with(BrokerSecurity.plain(Map.of()).withTls(certificates))
            .with("sasl.enabled.mechanisms", IamLoginServer.MECHANISM)
            .with(
                "listener.name.clients.aws_msk_iam.sasl.jaas.config",
                IamLoginModule.class.getName() + " required;")
            .with(
                "listener.name.clients.ssl.keystore.location",
                certificates.server(IamLoginServer.HOST).keyStore().toString())
            .with("connections.max.reauth.ms", "10000"));
  }

  private static Path jarsWithIam(Path folder) throws IOException {
    IsolatedCluster.run(
        "cp -r %s %s"
            .formatted(
                Path.of("worker-image/broker/target/kafka-" + AppInfoParser.getVersion())
                    .toAbsolutePath(),
                folder));
    String[] arguments = {
      "cf",
      folder.resolve("iam.jar").toString(),
      "-C",
      "operator/systemtest/target/test-classes",
      "io/hamstring/e2e/managed"
    };
    assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, arguments))
        .isZero();
    return folder;
  }

  private static BrokerProcess start(BrokerOptions options) throws IOException {
    IsolatedCluster.apply(
        """
        {apiVersion: v1, kind: Service, metadata: {name: %1$s}, spec: {ports: [{port: %2$d}]}}
        ---
        {apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: %1$s, labels: {kubernetes.io/service-name: %1$s}},
          addressType: IPv4, ports: [{name: "", port: %2$d}], endpoints: [{addresses: [%3$s]}]}
        """
            .formatted(IamLoginServer.SERVICE, PORT, IsolatedCluster.NODE));
    // A broker looks up its own address for each login, and the node has no name server.
    var hosts = Files.createDirectories(options.folder()).resolve("hosts");
    Files.write(
        hosts,
        List.of(
            IsolatedCluster.NODE + " node",
            "127.0.0.1 localhost " + IsolatedCluster.run("uname -n")));
    var jvm = new ArrayList<>(options.jvmOptions());
    jvm.add("-Djdk.net.hosts.file=" + hosts);
    jvm.add("-Dorg.slf4j.simpleLogger.log.org.apache.kafka.common.network.Selector=debug");
    return BrokerProcess.start(
        options
            .withJvmOptions(jvm)
            .with(
                "listeners",
                "CLIENTS://%s:%d,INTERNAL://%s,CONTROLLER://%s"
                    .formatted(IsolatedCluster.NODE, PORT, INTERNAL, CONTROLLER))
            .with("advertised.listeners", "CLIENTS://%s,INTERNAL://%s".formatted(ADDRESS, INTERNAL))
            .with("controller.quorum.voters", "1@" + CONTROLLER));
  }
}
