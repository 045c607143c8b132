package io.hamstring.e2e.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.e2e.drill.RecordCounts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A Kafka broker in a pod, with a second pod that sends and counts the records of its pipelines.
 */
final class Broker {

  static final String SHARED_ADDRESS = "kafka-bootstrap.default.svc:9092";

  private final Map<String, List<RecordCounts>> histories = new ConcurrentHashMap<>();
  private final Kubernetes kubernetes;
  private final String name;
  private final String address;
  private final Path control;

  private Broker(Kubernetes kubernetes, String name, String address, Path folder) {
    this.kubernetes = kubernetes;
    this.name = name;
    this.address = address;
    control = folder.resolve("traffic-" + name);
  }

  /** Starts the broker that most cases share. Its port 9095 needs a password. */
  static Broker startShared(Kubernetes kubernetes, Path folder) {
    var command =
        Images.java(
            "-Xmx384m",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
            "-Dlog4j2.loggerContextFactory=org.apache.logging.log4j.simple.SimpleLoggerContextFactory",
            "io.hamstring.broker.BrokerMain",
            "/config/server.properties");
    kubernetes.kubectl("create configmap kafka --from-file=.ci/pipelines/server.properties");
    kubernetes.apply(
        """
        {apiVersion: v1, kind: Pod, metadata: {name: kafka, labels: {app: kafka}}, spec: {
          volumes: [{name: config, configMap: {name: kafka}}, {name: tmp, emptyDir: {}}],
          containers: [{name: kafka, image: "hamstring-broker:%s", command: %s,
            readinessProbe: {tcpSocket: {port: 9092}, periodSeconds: 2}, resources: {requests: {cpu: 100m}},
            volumeMounts: [{name: config, mountPath: /config}, {name: tmp, mountPath: /tmp}]}]}}
        ---
        {apiVersion: v1, kind: Service, metadata: {name: kafka-bootstrap}, spec: {selector: {app: kafka},
          ports: [{name: open, port: 9092}, {name: secured, port: 9095}]}}
        """
            .formatted(Images.VERSION, command));
    return new Broker(kubernetes, "kafka", SHARED_ADDRESS, folder);
  }

  /** Starts a broker for one case, which keeps its data when its container restarts. */
  static Broker start(Kubernetes kubernetes, String name, Path folder) {
    var address = name + ".default.svc:9092";
    kubernetes.apply(
        """
        {apiVersion: v1, kind: Pod, metadata: {name: %1$s, labels: {app: %1$s}}, spec: {
          enableServiceLinks: false, volumes: [{name: tmp, emptyDir: {}}],
          containers: [{name: kafka, image: "hamstring-broker:%2$s", args: ["%3$s", /tmp/data],
            env: [{name: JAVA_TOOL_OPTIONS, value: "-XX:TieredStopAtLevel=1"}],
            readinessProbe: {tcpSocket: {port: 9092}, periodSeconds: 2},
            resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 1Gi}},
            volumeMounts: [{name: tmp, mountPath: /tmp}]}]}}
        ---
        {apiVersion: v1, kind: Service, metadata: {name: %1$s}, spec: {selector: {app: %1$s}, ports: [{port: 9092}]}}
        """
            .formatted(name, Images.VERSION, address));
    return new Broker(kubernetes, name, address, folder);
  }

  /** Waits for the broker, and starts the pod with the traffic. */
  void awaitReady() {
    Waits.within(240, () -> assertThat(pod()).matches(TestPod::isReady, "is ready"));
    var container = Images.program(64, "traffic", address).put("name", "traffic");
    container.setAll(Manifest.parse("volumeMounts: [{name: control, mountPath: /control}]"));
    var pod = "traffic-" + name;
    try {
      Files.createDirectories(control);
      kubernetes.apply(
          """
          {apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {restartPolicy: Never, containers: [%s],
            volumes: [{name: control, hostPath: {path: "%s"}}]}}
          """
              .formatted(pod, container, control));
      Waits.until(120, pod + " runs", () -> kubernetes.pod(pod).isRunning());
      var log = kubernetes.command("kubectl", "logs", "--follow", pod).start();
      var reader = new Thread(() -> log.inputReader(UTF_8).lines().forEach(this::read), pod);
      reader.setDaemon(true);
      reader.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void read(String line) {
    if (line.matches("\\S+ sent=.* thrice=[0-9]+")) {
      var nameAndCounts = line.split(" ", 2);
      historyOf(nameAndCounts[0]).add(RecordChecks.parse(nameAndCounts[1]));
    }
  }

  private List<RecordCounts> historyOf(String pipeline) {
    return histories.computeIfAbsent(pipeline, unused -> new CopyOnWriteArrayList<>());
  }

  Traffic trafficOf(String pipeline) {
    return new Traffic(pipeline, control, historyOf(pipeline));
  }

  String address() {
    return address;
  }

  TestPod pod() {
    return kubernetes.pod(name);
  }

  /** Says whether the broker's Service accepts new connections. */
  void setReachable(boolean isReachable) {
    kubernetes.kubectl("set selector service " + name + " app=" + (isReachable ? name : "none"));
  }
}
