package io.hamstring.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.e2e.drill.TroubledStage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Adds Prometheus to a cluster, and starts the pipelines of incidents, with the default {@code
 * spec.alerts}. They run until the cluster ends, so that an alert long after its incident counts.
 */
final class Incidents implements BeforeAllCallback, AfterAllCallback {

  private final List<Incident> all = new CopyOnWriteArrayList<>();
  private final TestCluster cluster;
  private Prometheus prometheus;
  private Path faults;

  Incidents(TestCluster cluster) {
    this.cluster = cluster;
  }

  /** A {@link TroubledStage} with two partitions. It reads its faults from a folder of its name. */
  static Manifest troubled(String name, String stageFields) {
    return withoutProcessor(name)
        .withStage(
            "processor: {className: %s}, config: {faults: /control/%s}, %s"
                .formatted(TroubledStage.class.getName(), name, stageFields));
  }

  static Manifest withoutProcessor(String name) {
    // The node has few cores, so batches are long and the JVM compiles little.
    return Manifest.of(name, 2)
        .withStage("type: custom")
        .with(
            """
            kafka: {groupProtocol: consumer},
            batch: {timeout: 2s},
            template: {
              env: [{name: JAVA_TOOL_OPTIONS, value: "-XX:TieredStopAtLevel=1"}],
              volumes: [{name: scratch, emptyDir: {sizeLimit: 1Mi}}, {name: stages, configMap: {name: stages}},
                {name: control, persistentVolumeClaim: {claimName: control}}],
              volumeMounts: [{name: scratch, mountPath: /scratch}, {name: stages, mountPath: /opt/hamstring/jars},
                {name: control, mountPath: /control}]}
            """);
  }

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    faults = Files.createDirectory(cluster.folder().resolve("faults"));
    cluster
        .kubernetes()
        .apply(
            """
            {apiVersion: v1, kind: PersistentVolume, metadata: {name: control},
              spec: {capacity: {storage: 1Mi}, accessModes: [ReadWriteMany], hostPath: {path: "%s"}}}
            ---
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: control},
              spec: {resources: {requests: {storage: 1Mi}}, accessModes: [ReadWriteMany]}}
            """
                .formatted(faults));
    prometheus = Prometheus.start(cluster.kubernetes(), cluster.folder());
  }

  /** Returns when the pipeline has traffic and is healthy. */
  Incident start(Manifest manifest, ExpectedAlerts expected) throws IOException {
    return start(manifest, cluster.broker(), expected);
  }

  Incident start(Manifest manifest, Broker broker, ExpectedAlerts expected) throws IOException {
    var folder = Files.createDirectory(faults.resolve(manifest.name()));
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    var pipeline = cluster.createToStay(manifest, broker);
    var incident = new Incident(pipeline, folder, new AlertHistory(prometheus, pipeline, expected));
    pipeline.traffic().start();
    incident.awaitCaughtUp(120);
    incident.alerts().awaitQuiet(180);
    all.add(incident);
    return incident;
  }

  Prometheus prometheus() {
    return prometheus;
  }

  @Override
  public void afterAll(ExtensionContext context) {
    assertThat(all).allSatisfy(incident -> incident.alerts().assertAsExpected());
  }
}
