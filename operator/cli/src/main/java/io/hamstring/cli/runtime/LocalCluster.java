package io.hamstring.cli.runtime;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Utf8;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.BrokerSecurity;
import io.hamstring.broker.ClickHouseServer;
import io.hamstring.cli.apiserver.LocalApiServer;
import io.hamstring.cli.kubelet.KubeletSettings;
import io.hamstring.cli.kubelet.LocalKubelet;
import io.hamstring.cli.validation.PipelineChecker;
import io.hamstring.cli.watch.ApiRetries;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.KubernetesClientFactory;
import io.hamstring.operator.controller.OperatorSettings;
import io.hamstring.operator.desired.WorkerImage;
import io.hamstring.operator.spec.SecretKeyReference.Kind;
import io.hamstring.operator.spec.SecretKeyReference.Source;
import io.hamstring.operator.telemetry.TimeScale;
import io.hamstring.support.runtime.HttpServers;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A broker, a Kubernetes API server, the operator and a kubelet on this machine. They stop on
 * {@link #close}, or when this JVM ends.
 */
public final class LocalCluster implements AutoCloseable {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  /** The operator needs several polls until a pipeline is ready. */
  private static final Duration QUICK_POLL_INTERVAL = Duration.ofMillis(400);

  /** By default, a new member waits up to five seconds for its partitions. */
  private static final Map<String, String> QUICK_GROUPS =
      Map.of(
          "group.initial.rebalance.delay.ms",
          "0",
          "group.consumer.min.heartbeat.interval.ms",
          "200",
          "group.consumer.heartbeat.interval.ms",
          "200");

  // The name does not matter: the kubelet runs the worker's command for any image.
  private static final WorkerImage IMAGE = WorkerImage.of("hamstring-worker:local");

  private final Path folder;
  private final Map<String, String> brokerSettings;
  private final long startedAt = System.nanoTime();
  private final Deque<AutoCloseable> closeables = new ArrayDeque<>();
  private final Thread shutdownHook = new Thread(this::closeOnShutdown, "local-cluster-shutdown");
  private final Map<String, Consumer<ObjectNode>> mutations = new ConcurrentHashMap<>();
  private volatile boolean shuttingDown;
  private BrokerProcess broker;
  private LocalDatabase database;
  private LocalApiServer api;
  private KubernetesClient client;
  private LocalKubelet kubelet;
  private OperatorSettings operatorSettings;
  private HamstringOperator operator;

  private LocalCluster(Path folder, Map<String, String> brokerSettings) {
    this.brokerSettings = brokerSettings;
    this.folder = folder;
  }

  /**
   * Starts a cluster with logs and data in {@code folder}, and changed operator settings.
   *
   * @param security that of the broker; null for a cluster without a broker
   */
  public static LocalCluster start(
      Path folder,
      KubeletSettings pods,
      BrokerSecurity security,
      UnaryOperator<OperatorSettings> operator)
      throws IOException {
    return new LocalCluster(folder, Map.of()).started(pods, security, operator);
  }

  /**
   * Starts the cluster of a local run.
   *
   * @param isShort whether to use short intervals. They cost CPU, and make takeovers faster than on
   *     a cluster.
   * @param hasFinalTime whether time is simulated, so that it can be ahead of the broker's clock
   */
  static LocalCluster startForRun(
      Path folder,
      KubeletSettings pods,
      BrokerSecurity security,
      boolean isShort,
      boolean hasFinalTime)
      throws IOException {
    var broker = new HashMap<String, String>(isShort ? QUICK_GROUPS : Map.of());
    if (hasFinalTime) {
      broker.put("log.message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE));
    }
    return new LocalCluster(folder, broker)
        .started(
            pods,
            security,
            usual -> isShort ? usual.with(QUICK_POLL_INTERVAL, usual.timeScale()) : usual);
  }

  private LocalCluster started(
      KubeletSettings pods, BrokerSecurity security, UnaryOperator<OperatorSettings> settings)
      throws IOException {
    Runtime.getRuntime().addShutdownHook(shutdownHook);
    try {
      startAll(pods, security, settings);
      return this;
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Returns the command that runs a worker here, with {@code more} entries of the class path. */
  public static List<String> workerCommand(List<Path> more) throws IOException {
    var command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms32m",
                "-XX:MaxRAMPercentage=66",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Xshare:auto",
                "--enable-native-access=ALL-UNNAMED",
                "-Dsun.misc.unsafe.memory.access=allow"));
    command.addAll(HttpServers.jvmOptions());
    command.addAll(List.of("-cp", workerClassPath(more), "io.hamstring.worker.WorkerMain"));
    return List.copyOf(command);
  }

  static String workerClassPath(List<Path> more) throws IOException {
    var classPath = new StringJoiner(File.pathSeparator);
    WorkerClassPath.of(Installation.current().workerClassPath(), more)
        .forEach(path -> classPath.add(path.toString()));
    return classPath.toString();
  }

  /** Starts a ClickHouse server that stops with the cluster. */
  ClickHouseServer startClickHouse(String password) {
    var server = closeLater(new ClickHouseServer(folder.resolve("clickhouse"), password));
    server.start();
    return server;
  }

  /** Starts a PostgreSQL server for the stages of type sql. It stops with the cluster. */
  void startDatabase(Path schema) throws IOException {
    database = closeLater(new LocalDatabase());
    database.start(schema);
  }

  Optional<LocalDatabase> database() {
    return Optional.ofNullable(database);
  }

  /** The broker's address for clients without authentication. */
  public String bootstrapServers() {
    return broker.internalServers();
  }

  /** Time since the cluster began to start. */
  Duration age() {
    return Duration.ofNanos(System.nanoTime() - startedAt);
  }

  /**
   * Changes each HamstringPipeline that anybody writes so that it runs here, as a mutating webhook
   * does.
   *
   * @param toKafka changes its settings for Kafka
   */
  void adaptPipelines(Consumer<ObjectNode> toKafka) {
    adapt(
        PipelineFile.KIND,
        toKafka.andThen(pipeline -> database().ifPresent(local -> local.adapt(pipeline))));
  }

  /** Changes each object of this kind that anybody writes from now on. */
  void adapt(String kind, Consumer<ObjectNode> change) {
    mutations.put(kind, change);
  }

  /** Writes a ConfigMap without changing it, so that it is {@link #adapt adapted} again. */
  void rewrite(String namespace, String configMap) {
    var resource = client.configMaps().inNamespace(namespace).withName(configMap);
    ApiRetries.call(() -> resource.patch(PatchContext.of(PatchType.JSON_MERGE), "{}"));
  }

  public KubernetesClient client() {
    return client;
  }

  public Path kubeconfig() {
    return folder.resolve("kubeconfig");
  }

  public Path folder() {
    return folder;
  }

  /** Whether this JVM is shutting down, for example after Ctrl-C. */
  public boolean isShuttingDown() {
    return shuttingDown;
  }

  /** Creates an object from YAML or JSON, and its namespace if that is missing. */
  public void create(String namespace, String object) {
    var parent = new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata().build();
    ApiRetries.call(client.resource(parent)::serverSideApply);
    ApiRetries.call(client.resource(object).inNamespace(namespace)::serverSideApply);
  }

  /** Creates a Secret or ConfigMap. */
  void create(String namespace, Source source, Map<String, byte[]> entries) {
    var object = JsonNodeFactory.instance.objectNode().put("apiVersion", "v1");
    boolean isSecret = source.kind() == Kind.SECRET;
    object.put("kind", isSecret ? "Secret" : "ConfigMap");
    object.putObject("metadata").put("name", source.name());
    entries.forEach(
        (key, bytes) -> {
          var base64 = Base64.getEncoder().encodeToString(bytes);
          if (isSecret) {
            object.withObject("/data").put(key, base64);
          } else if (Utf8.isWellFormed(bytes)) {
            object.withObject("/data").put(key, new String(bytes, StandardCharsets.UTF_8));
          } else {
            object.withObject("/binaryData").put(key, base64);
          }
        });
    create(namespace, object.toString());
  }

  /** Null if the cluster has no broker. */
  public BrokerProcess broker() {
    return broker;
  }

  /** Stops the operator; the workers keep running. */
  public synchronized void stopOperator() {
    if (operator != null) {
      operator.close();
      operator = null;
    }
  }

  /** Starts the operator. Also starts a new one after {@link #stopOperator()}. */
  public synchronized void startOperator() {
    operator = HamstringOperator.start(client, operatorSettings);
  }

  public synchronized URI statusPage() {
    return operator.statusPage().orElseThrow();
  }

  public LocalKubelet kubelet() {
    return kubelet;
  }

  @Override
  public void close() {
    closeAll();
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException shuttingDownAlready) {
      // The shutdown hook is running already.
    }
  }

  private void startAll(
      KubeletSettings pods, BrokerSecurity security, UnaryOperator<OperatorSettings> settings)
      throws IOException {
    var starting =
        CompletableFuture.supplyAsync(
            () -> security == null ? null : startBroker(security),
            task -> new Thread(task, "broker-start").start());
    try {
      startKubernetes(pods, settings);
      loadClientClasses();
    } finally {
      awaitBroker(starting);
    }
  }

  private BrokerProcess startBroker(BrokerSecurity security) {
    var options =
        BrokerOptions.withDefaults(folder.resolve("broker"))
            .with(security)
            // Input can have old timestamps. The first check of the retention never comes, so that
            // a topic's own limits delete nothing either.
            .with("log.retention.ms", "-1")
            .with("log.initial.task.delay.ms", Long.toString(TimeUnit.DAYS.toMillis(10_000)))
            // Kafka's sizes are for a large cluster, and take seconds to set up.
            .with("offsets.topic.num.partitions", "2")
            .with("transaction.state.log.num.partitions", "2")
            .with("log.cleaner.dedupe.buffer.size", Integer.toString(16 << 20));
    for (var setting : brokerSettings.entrySet()) {
      options = options.with(setting.getKey(), setting.getValue());
    }
    var jvmOptions = new ArrayList<>(options.jvmOptions());
    jvmOptions.addAll(ClassArchives.of(folder).jvmOptions(ClassArchives.BROKER, true));
    return BrokerProcess.start(options.withJvmOptions(jvmOptions));
  }

  /** Both clients load all of their types at the first use. The broker starts meanwhile. */
  private void loadClientClasses() {
    var namespace =
        "{\"apiVersion\": \"v1\", \"kind\": \"Namespace\", \"metadata\": {\"name\": \"default\"}}";
    ApiRetries.call(client.resource(namespace)::get);
    ApiKeys.clientApis();
  }

  private void awaitBroker(CompletableFuture<BrokerProcess> starting) {
    try {
      broker = starting.join();
    } catch (CompletionException failed) {
      throw new IllegalStateException(failed.getCause().getMessage(), failed);
    }
    synchronized (this) {
      Optional.ofNullable(broker).ifPresent(closeables::addLast);
    }
  }

  private void startKubernetes(KubeletSettings pods, UnaryOperator<OperatorSettings> settings)
      throws IOException {
    api = closeLater(LocalApiServer.start());
    api.setMutation((kind, object) -> mutations.getOrDefault(kind, _ -> {}).accept(object));
    try (var crd = PipelineChecker.openCrd()) {
      api.createCrd(crd);
    }
    api.writeKubeconfig(kubeconfig());
    client = closeLater(KubernetesClientFactory.create(api.config()));
    kubelet = closeLater(LocalKubelet.start(closeLater(api.client()), pods));
    api.setLogSource(kubelet);
    operatorSettings =
        settings.apply(OperatorSettings.embedded(IMAGE).with(POLL_INTERVAL, TimeScale.REAL_TIME));
    startOperator();
    closeLater(this::stopOperator);
  }

  private void closeOnShutdown() {
    shuttingDown = true;
    closeAll();
  }

  // Closes in reverse order, so that the broker stops after its clients.
  private synchronized void closeAll() {
    while (!closeables.isEmpty()) {
      try {
        closeables.pop().close();
      } catch (Exception e) {
        // The other parts must be closed too.
      }
    }
  }

  /** Closes {@code part} with the cluster, before the parts that exist already. */
  synchronized <T extends AutoCloseable> T closeLater(T part) {
    closeables.push(part);
    return part;
  }
}
