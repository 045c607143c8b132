package io.hamstring.e2e.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hamstring.e2e.drill.CountingStage;
import io.hamstring.e2e.drill.FaultyStage;
import io.hamstring.e2e.drill.SequenceStage;
import io.hamstring.e2e.drill.TroubledStage;
import io.hamstring.e2e.image.StageJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives a test class a new Kubernetes with Kafka and the operator. A failure leaves the pods' logs,
 * the Events and the status in {@code target/cluster/CLASS/CASE}.
 */
final class TestCluster implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {

  private static final List<Class<?>> STAGES =
      List.of(
          CountingStage.class,
          FaultyStage.class,
          LatestRowStage.class,
          RowCheckStage.class,
          SequenceStage.class,
          TimeOrderStage.class,
          DelayStage.class,
          TroubledStage.class,
          UpgradeCheckStage.class);

  /** Workers that all start at once would exceed their startup probes. */
  private final Semaphore starts = new Semaphore(2, true);

  private final ThreadLocal<List<TestPipeline>> ofThisCase =
      ThreadLocal.withInitial(ArrayList::new);
  private final Supplier<String> chart;
  private final String values;
  private Path folder;
  private Kubernetes kubernetes;
  private Broker broker;

  TestCluster() {
    this("");
  }

  /** Takes further values for the chart. */
  TestCluster(String values) {
    this(() -> TestOperator.CHART, values);
  }

  private TestCluster(Supplier<String> chart, String values) {
    this.chart = chart;
    this.values = "rbac: {secrets: {default: [password, rejected]}, standby: true}, " + values;
  }

  static TestCluster withLastRelease() {
    return new TestCluster(TestOperator::releasedChart, "");
  }

  /** Prints a step of a case. */
  static void report(String subject, Object text) {
    System.out.println(LocalTime.now().withNano(0) + " " + subject + ": " + text);
  }

  /** Creates an empty folder for the files of a class. Skips the class without the images. */
  static Path newFolder(Class<?> test) throws IOException {
    assumeTrue(
        Files.exists(Kubernetes.ROOT.resolve("samples/e2e/target/hamstring-e2e-image.tar")),
        "the images are not built; run ./mvnw -Pimage -DskipTests package");
    var folder = Path.of("target/cluster", test.getSimpleName()).toAbsolutePath();
    FileUtils.deleteDirectory(folder.toFile());
    return Files.createDirectories(folder);
  }

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    var name = context.getRequiredTestClass().getSimpleName();
    folder = newFolder(context.getRequiredTestClass());
    Files.createDirectories(folder.resolve("stages"));
    for (var stage : STAGES) {
      StageJar.write(stage, folder.resolve("stages/" + stage.getSimpleName() + ".jar"));
    }
    report(name, "starts a cluster");
    kubernetes = new Kubernetes(folder.resolve("cluster.log"));
    kubernetes.awaitReady();
    broker = Broker.startShared(kubernetes, folder);
    createPasswords();
    createStages("default");
    TestOperator.install(kubernetes, "hamstring", chart.get(), values);
    broker.awaitReady();
    report(name, "Kafka and the operator run");
  }

  void createPasswords() {
    kubernetes.kubectl(
        "create secret generic password --from-literal=right=right --from-literal=wrong=wrong");
  }

  /** Creates the ConfigMap of {@link Manifest#STAGE_JARS}. */
  void createStages(String namespace) {
    var files = "--from-file=" + folder.resolve("stages");
    kubernetes.run("kubectl", "-n", namespace, "create", "configmap", "stages", files);
  }

  /** Creates a pipeline that stays until the cluster ends, and waits for its workers. */
  TestPipeline createToStay(Manifest manifest, Broker itsBroker) {
    var pipeline = new TestPipeline(kubernetes, manifest, itsBroker.trafficOf(manifest.name()));
    starts.acquireUninterruptibly();
    try {
      pipeline.apply(manifest);
      pipeline.awaitSettled(180);
    } finally {
      starts.release();
    }
    return pipeline;
  }

  /** Creates a pipeline that is deleted after the case, and waits for its workers. */
  TestPipeline create(Manifest manifest) {
    var pipeline = createToStay(manifest, broker);
    ofThisCase.get().add(pipeline);
    return pipeline;
  }

  /** Applies a pipeline that is deleted after the case, without waiting for its workers. */
  TestPipeline apply(Manifest manifest) {
    var pipeline = new TestPipeline(kubernetes, manifest, broker.trafficOf(manifest.name()));
    ofThisCase.get().add(pipeline);
    pipeline.apply(manifest);
    return pipeline;
  }

  /** Creates a pipeline, waits for its workers, and starts its traffic. */
  TestPipeline start(Manifest manifest) {
    var pipeline = create(manifest);
    pipeline.traffic().start();
    return pipeline;
  }

  Kubernetes kubernetes() {
    return kubernetes;
  }

  Broker broker() {
    return broker;
  }

  TestOperator operator() {
    return new TestOperator(kubernetes);
  }

  /** The folder for the files of this class. */
  Path folder() {
    return folder;
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    var name = context.getRequiredTestMethod().getName();
    var failure = context.getExecutionException();
    report(name, failure.map(cause -> "FAILED: " + cause).orElse("passed"));
    if (failure.isPresent()) {
      Evidence.collect(kubernetes, folder.resolve(name));
    }
    ofThisCase.get().forEach(TestPipeline::delete);
    ofThisCase.remove();
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    try (var ending = kubernetes) {
      if (broker != null && context.getExecutionException().isPresent()) {
        Evidence.collect(ending, folder.resolve("end"));
      }
    }
  }
}
