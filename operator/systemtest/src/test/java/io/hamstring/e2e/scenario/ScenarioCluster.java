package io.hamstring.e2e.scenario;

import io.hamstring.broker.BrokerSecurity;
import io.hamstring.cli.kubelet.KubeletSettings;
import io.hamstring.cli.runtime.LocalCluster;
import io.hamstring.operator.telemetry.TimeScale;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;

/**
 * A local cluster whose workers can run {@link ScriptedProcessor}, and an admin client of its
 * Kafka.
 */
record ScenarioCluster(LocalCluster cluster, Admin admin) implements AutoCloseable {

  /**
   * Starts a cluster whose operator polls every second and shortens its waiting times by {@code
   * timeScale}.
   */
  static ScenarioCluster start(Path folder, TimeScale timeScale) throws IOException {
    var command =
        LocalCluster.workerCommand(
            List.of(
                Path.of("target/test-classes").toAbsolutePath(),
                Path.of("target/classes").toAbsolutePath()));
    var cluster =
        LocalCluster.start(
            folder,
            KubeletSettings.of(folder.resolve("pods"), command),
            BrokerSecurity.NONE,
            operator -> operator.with(Duration.ofSeconds(1), timeScale));
    return new ScenarioCluster(
        cluster, Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers())));
  }

  ScenarioPipeline pipeline(String name) {
    return new ScenarioPipeline(cluster, admin, name);
  }

  @Override
  public void close() {
    admin.close();
    cluster.close();
  }
}
