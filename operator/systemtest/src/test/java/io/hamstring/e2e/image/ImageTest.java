package io.hamstring.e2e.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ai.onnxruntime.OrtEnvironment;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.WorkerLauncher;
import io.hamstring.contract.BuildInfo;
import io.hamstring.e2e.scale.ContainerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the worker's image in a container with the restrictions of a hardened cluster. */
@Tag("slow")
@Tag("release")
class ImageTest {

  private static final Path IMAGE =
      Path.of("../../worker-image/worker/target/hamstring-worker-image.tar");
  private static final Path OPERATOR_IMAGE =
      Path.of("../../operator/target/hamstring-operator-image.tar");
  private static final Path BILL_OF_MATERIALS =
      Path.of("../../worker-image/worker/target/image/app/bom.json");
  private static final Path CLASS_ARCHIVE =
      Path.of("../../worker-image/worker/target/image/app/classes.jsa");
  private static final int RECORDS = 20_000;

  @TempDir static Path folder;

  private static Podman podman;
  private static String image;
  private static BrokerProcess broker;

  @BeforeAll
  static void load() throws Exception {
    Podman.assumeImageAndPodman(IMAGE);
    podman = new Podman(Files.createDirectory(folder.resolve("podman")));
    image = podman.load(IMAGE);
    broker = BrokerProcess.start(BrokerOptions.forTests(folder.resolve("broker")));
  }

  @AfterAll
  static void clean() throws Exception {
    if (podman != null) {
      podman.close();
    }
    if (broker != null) {
      broker.close();
    }
  }

  @Test
  void stoppedWorkerCommitsItsOutputsAndExitsWithZero() throws Exception {
    try (var stage =
        new ContainerStage(broker.bootstrapServers(), folder.resolve("stopped"), "none")) {
      stage.send(RECORDS);
      var container = runUntil(stage, 1);

      podman.podman("stop", "-t", "60", container);

      assertThat(podman.podman("inspect", "-f", "{{.State.ExitCode}}", container).output().strip())
          .as(podman.podman("logs", container).output())
          .isEqualTo("0");
      assertThat(stage.committedOffset()).isBetween(1L, (long) RECORDS);
      assertThat((long) stage.outputIds().size()).isEqualTo(stage.committedOffset());
      assertThat(Files.readString(folder.resolve("stopped/state/termination")))
          .contains("hamstring_default_boxed-0_1");
    }
  }

  @ParameterizedTest
  @CsvSource({"none, 0", "gzip, 1", "snappy, 2", "lz4, 3", "zstd, 4"})
  void workerReadsAndWritesCompressedRecords(String compression, int codec) throws Exception {
    try (var stage =
        new ContainerStage(broker.bootstrapServers(), folder.resolve(compression), compression)) {
      var ids = stage.send(1_000);

      podman.podman("stop", "-t", "60", runUntil(stage, ids.size()));

      assertThat(stage.outputIds()).isEqualTo(ids);
      assertThat(storedCodec(stage.input())).isEqualTo(codec);
      assertThat(storedCodec(stage.output())).isEqualTo(codec);
    }
  }

  @Test
  void usersCodeHasACompleteJavaRuntime() throws Exception {
    var agent = RuntimeProbe.writeAgent(folder.resolve("probe.jar"), RuntimeProbe.class);
    var onnx =
        Path.of(OrtEnvironment.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    var options =
        List.of(
            "--volume=" + agent + ":/opt/hamstring/jars/probe.jar:ro",
            "--volume=" + onnx + ":/opt/hamstring/jars/onnxruntime.jar:ro",
            "--env=JDK_JAVA_OPTIONS=-javaagent:/opt/hamstring/jars/probe.jar");

    var result = podman.run(options, image, "--version");

    assertThat(result.exitCode()).as(result.output()).isZero();
    assertThat(result.output().lines())
        .contains(
            "charset: UTF-8",
            "file name: bücher",
            "EBCDIC: A",
            "German: März 1.234,5",
            "bean property: class",
            "PNG written: true",
            "Java SE: true",
            "ONNX Runtime uses the CPU: true");
  }

  @Test
  void outOfMemoryErrorIsLoggedAndEndsTheProcess() throws Exception {
    var result = podman.run(List.of("--env=JDK_JAVA_OPTIONS=-Xmx2m"), image, "config", "show");

    assertThat(result.exitCode()).as(result.output()).isEqualTo(3);
    assertThat(result.output()).contains("OutOfMemoryError");
  }

  @Test
  void workerWarnsOnlyIfItsHeapExceedsTheMemoryLimit() throws Exception {
    assertWarnsOnlyAboveTheLimit(image, "the configuration is invalid");
  }

  @Test
  @Tag("nightly")
  void operatorWarnsOnlyIfItsHeapExceedsTheMemoryLimit() throws Exception {
    assertWarnsOnlyAboveTheLimit(podman.load(OPERATOR_IMAGE), "HAMSTRING_WORKER_IMAGE");
  }

  /** The program has no settings, so it ends with {@code lastWords} before it connects. */
  private static void assertWarnsOnlyAboveTheLimit(String program, String lastWords)
      throws Exception {
    var options = new ArrayList<>(List.of("--network=none"));
    // With this option, Java overlooks the limit.
    options.add("--env=_JAVA_OPTIONS=-XX:-UseContainerSupport");
    if (!Podman.LIMITS_MEMORY) {
      var cgroup = Files.createDirectories(folder.resolve("cgroup"));
      Files.writeString(cgroup.resolve("memory.max"), (384 << 20) + "\n");
      options.add("--volume=" + cgroup + ":/sys/fs/cgroup:ro");
    }
    var remedy = "-Xmx256m";

    assertThat(podman.run(options, program).output())
        .contains("the heap may grow to", "limit is 384 MiB", "Set " + remedy, lastWords);

    options.add("--env=JDK_JAVA_OPTIONS=" + remedy);
    assertThat(podman.run(options, program).output())
        .contains(lastWords)
        .doesNotContain("the heap may grow to");
  }

  @Test
  void heapIsTwoThirdsOfTheMemoryLimit() throws Exception {
    var result =
        podman.run(
            List.of("--entrypoint=/opt/java/bin/java"),
            image,
            "-XX:Flags=jvm.flags",
            "-XX:+PrintFlagsFinal",
            "-version");

    assertThat(result.output()).containsPattern("MaxHeapSize += 26[0-9]{7} ");
    assertThat(result.output()).containsPattern("InitialHeapSize += 16[0-9]{7} ");
  }

  @Test
  void compilerFlagsAreThoseOfTheBenchmarksUnlessTheUserSetsThem() throws Exception {
    var printFlags = "--env=JDK_JAVA_OPTIONS=-XX:+PrintFlagsFinal";

    var defaults = podman.run(List.of(printFlags), image, "--version").output();
    var overridden =
        podman.run(List.of(printFlags + " -XX:InlineSmallCode=2500"), image, "--version").output();

    assertThat(WorkerLauncher.compilerOptionsOf(Path.of("../..")))
        .isEqualTo(WorkerLauncher.COMPILER_OPTIONS)
        .allSatisfy(
            option ->
                assertThat(defaults)
                    .containsPattern(option.replace("-XX:", " ").replace("=", " += ") + " "));
    assertThat(overridden).containsPattern(" InlineSmallCode += 2500 ");
  }

  @ParameterizedTest
  @CsvSource({
    "JAVA_TOOL_OPTIONS, -XX:+UseG1GC -XX:ConcGCThreads=8, 2",
    "JAVA_TOOL_OPTIONS, -XX:CICompilerCount=6 -XX:+UseParallelGC, 6",
    "JDK_JAVA_OPTIONS, -XX:TieredStopAtLevel=1, 2"
  })
  void onlyUsersRaiseTheCompilerThreads(String variable, String options, int compilers)
      throws Exception {
    var onLargeNode =
        "--env=%s=-XX:ActiveProcessorCount=64 -XX:+PrintFlagsFinal %s".formatted(variable, options);

    var result = podman.run(List.of(onLargeNode), image, "--version");

    assertThat(result.exitCode()).as(result.output()).isZero();
    assertThat(result.output()).containsPattern(" CICompilerCount += " + compilers + " ");
  }

  @ParameterizedTest
  @Tag("nightly")
  @CsvSource({"-XX:ActiveProcessorCount=1, G1", "-XX:+UseSerialGC, Serial"})
  void operatorUsesG1UnlessTheUserChoosesACollector(String option, String collector)
      throws Exception {
    assertThat(operatorOutput("-Xlog:gc " + option))
        .contains("Using " + collector, "usage: convert");
  }

  @Test
  @Tag("nightly")
  void operatorHasTheCompilerFlags() throws Exception {
    assertThat(operatorOutput("-XX:+PrintFlagsFinal")).containsPattern(" InlineSmallCode += 500 ");
  }

  private String operatorOutput(String options) throws Exception {
    var operator = podman.load(OPERATOR_IMAGE);
    return podman.run(List.of("--env=JDK_JAVA_OPTIONS=" + options), operator, "--help").output();
  }

  @Test
  void arenasOfTheCLibraryAreLimited() throws Exception {
    assertThat(podman.podman("inspect", "-f", "{{.Config.Env}}", image).output())
        .contains("MALLOC_ARENA_MAX=2");
  }

  @Test
  @Tag("nightly")
  void classArchiveIsUsed() throws Exception {
    assumeTrue(Files.exists(CLASS_ARCHIVE), "the image was built without a class archive");

    var shared = podman.run(List.of("--env=JDK_JAVA_OPTIONS=-Xshare:on"), image, "--version");

    assertThat(shared.exitCode()).as(shared.output()).isZero();
  }

  @Test
  @Tag("nightly")
  void mostOfTheClassArchiveCanBeReclaimed() throws Exception {
    assumeTrue(Files.exists(CLASS_ARCHIVE), "the image was built without a class archive");
    try (var stage =
        new ContainerStage(broker.bootstrapServers(), folder.resolve("mapped"), "none")) {
      var container = runUntil(stage, stage.send(1_000).size());
      var pid = podman.podman("inspect", "-f", "{{.State.Pid}}", container).output().strip();
      var worker = new ContainerProcess(ProcessHandle.of(Long.parseLong(pid)).orElseThrow());

      long changed = worker.changedKibibytes("/app/classes.jsa") << 10;
      podman.podman("stop", "-t", "60", container);

      assertThat(changed).isLessThan(Files.size(CLASS_ARCHIVE) / 3);
    }
  }

  /** Only G1 loads the archived class objects, together with the hash codes that they had. */
  @Test
  @Tag("nightly")
  void archivedClassesHaveDistinctHashCodes() throws Exception {
    assumeTrue(Files.exists(CLASS_ARCHIVE), "the image was built without a class archive");
    var probe = RuntimeProbe.writeAgent(folder.resolve("hashes.jar"), ClassHashProbe.class);
    var options =
        List.of("--volume=" + probe + ":/probe.jar:ro", "--entrypoint=/opt/java/bin/java");

    for (var file : List.of(IMAGE, OPERATOR_IMAGE)) {
      // The archive is accepted only if the class path starts like the image's own.
      var arguments = Files.readAllLines(file.resolveSibling("image/app/java.args"));
      var classPath = arguments.get(arguments.indexOf("-cp") + 1) + ":/probe.jar";
      var result =
          podman.run(
              options,
              podman.load(file),
              "-XX:Flags=jvm.flags",
              "-Xshare:on",
              "-XX:+UseG1GC",
              "-cp",
              classPath,
              ClassHashProbe.class.getName());

      assertThat(result.output()).contains(ClassHashProbe.DISTINCT);
    }
  }

  @Test
  void imageHasNoShellAndHasVersionLabels() throws Exception {
    var shell = podman.run(List.of("--entrypoint=/bin/sh"), image, "-c", "true");
    var labels = podman.podman("inspect", "-f", "{{.Config.Labels}}", image);

    assertThat(shell.exitCode()).as(shell.output()).isNotZero();
    assertThat(labels.output())
        .contains("org.opencontainers.image.version:" + BuildInfo.CURRENT.version());
    var commit =
        podman.podman(
            "inspect",
            "-f",
            "{{index .Config.Labels \"org.opencontainers.image.revision\"}}",
            image);
    assertThat(podman.run(List.of(), image, "--version").output())
        .contains(
            "hamstring-worker "
                + new BuildInfo(BuildInfo.CURRENT.version(), commit.output().strip()));
  }

  @Test
  void billOfMaterialsListsLibraries() throws Exception {
    assumeTrue(
        Files.exists(BILL_OF_MATERIALS),
        "Maven was offline and did not create the bill of materials");

    var bill = new ObjectMapper().readTree(Files.readString(BILL_OF_MATERIALS));

    assertThat(bill.path("bomFormat").asText()).isEqualTo("CycloneDX");
    assertThat(bill.path("components").findValuesAsText("name")).contains("kafka-clients");
  }

  @Test
  void billOfMaterialsListsTheImagesJavaAndCLibrary() throws Exception {
    assumeTrue(
        Files.exists(BILL_OF_MATERIALS),
        "Maven was offline and did not create the bill of materials");
    var versions = new HashMap<String, String>();
    for (var part : new ObjectMapper().readTree(BILL_OF_MATERIALS.toFile()).path("components")) {
      versions.put(part.path("name").asText(), part.path("version").asText());
    }

    var java = podman.run(List.of("--entrypoint=/opt/java/bin/java"), image, "-version");

    assertThat(java.output()).contains("version \"" + versions.get("openjdk") + '"');
    assertThat(versions.get("glibc")).matches("2\\.\\d+");
  }

  /** Uses the settings of the manual. */
  @Test
  @Tag("nightly")
  void openTelemetryAgentContinuesATraceThroughTwoStages() throws Exception {
    var stages =
        new TracedStages(
            broker.bootstrapServers(), folder.resolve("traced"), "orders", "checked", "shipped");
    var first = podman.start(stages.containerOptions("orders", "checked"), image);
    var second = podman.start(stages.containerOptions("checked", "shipped"), image);
    var trace = "4bf92f3577b34da6a3ce929d0e0e4736";

    stages.send("orders", "00-" + trace + "-00f067aa0ba902b7-01");

    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofSeconds(2))
        .untilAsserted(
            () -> {
              assertThat(podman.podman("logs", first).output())
                  .containsPattern("'(orders process|process orders)' : " + trace);
              assertThat(podman.podman("logs", second).output())
                  .containsPattern("'(checked process|process checked)' : " + trace);
              assertThat(stages.traceParents("shipped")).singleElement().asString().contains(trace);
            });
    podman.podman("stop", "-t", "60", first, second);
  }

  /** The codec of the first batch in the broker's log: the lowest three bits of its attributes. */
  private static int storedCodec(TopicPartition partition) throws IOException {
    var segment =
        broker.dataFolder().resolve(partition.toString()).resolve("00000000000000000000.log");
    return Files.readAllBytes(segment)[22] & 0b111;
  }

  private static boolean isRunning(String container) throws IOException, InterruptedException {
    return podman
        .podman("inspect", "-f", "{{.State.Status}}", container)
        .output()
        .contains("running");
  }

  /** Starts a worker, and waits until it has committed this offset. */
  private static String runUntil(ContainerStage stage, long offset) throws Exception {
    var container = podman.start(stage.containerOptions(), image);
    try {
      await()
          .atMost(Duration.ofMinutes(2))
          .failFast("the worker ended", () -> !isRunning(container))
          .until(() -> stage.committedOffset() >= offset);
    } catch (ConditionTimeoutException | TerminalFailureException e) {
      // The summary of a CI run shows only the first line of a failure.
      var log =
          podman
              .podman("logs", "--timestamps", container)
              .output()
              .replaceAll("\\{.*\"formattedMessage\":", "");
      var evidence =
          "%s; worker: %s; broker: %s"
              .formatted(stage.progress(), log, Files.readString(broker.log()));
      throw new AssertionError(evidence.replace('\n', ' '), e);
    }
    return container;
  }
}
