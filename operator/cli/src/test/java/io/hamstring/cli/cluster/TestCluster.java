package io.hamstring.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.cli.HamstringMain;
import io.hamstring.cli.apiserver.LocalApiServer;
import io.hamstring.cli.runtime.LocalRunMain;
import io.hamstring.cli.validation.PipelineChecker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import picocli.CommandLine;

/** An API server without an operator, and the commands that a user runs against it. */
public final class TestCluster implements AutoCloseable {

  private static final String PIPELINE =
      """
      apiVersion: hamstring.io/v1alpha1
      kind: HamstringPipeline
      metadata: {name: %1$s, namespace: default}
      spec:
        kafka: {bootstrapServers: "%2$s"}
        stages:
          - name: parse
            type: custom
            group: %1$s
            inputs: {topics: [in, more]}
            processor: {className: org.example.Parse}
            onPoison: {deadLetterTopic: %1$s-dead}
          - {name: count, type: custom, inputs: {stages: [parse]}, processor: {className: org.example.Count}}
      """;

  private final LocalApiServer api = LocalApiServer.start();
  private final KubernetesClient client = api.client();
  private final Path kubeconfig;

  /** How a command has ended. */
  public record Result(int code, String out, String err) {

    /** Checks the exit code, and returns all output. */
    public String exitedWith(int expected) {
      assertThat(code).as(out + err).isEqualTo(expected);
      return out + err;
    }
  }

  public TestCluster(Path folder) throws IOException {
    kubeconfig = api.writeKubeconfig(folder.resolve("kubeconfig"));
    try (var crd = PipelineChecker.openCrd()) {
      api.createCrd(crd);
    }
  }

  public Path kubeconfig() {
    return kubeconfig;
  }

  /** The name of the current context. */
  public String context() {
    return KubeConfigUtils.parseConfig(kubeconfig.toFile()).getCurrentContext();
  }

  /** A command in a process of its own, with a small heap. */
  public ProcessBuilder process(String... arguments) {
    var process =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx48m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Dlogback.configurationFile=logback-local-run.xml",
            "-Dhamstring.run.log=/dev/null",
            "-cp",
            System.getProperty("java.class.path"),
            HamstringMain.class.getName());
    process.command().addAll(List.of(arguments));
    process.command().add("--kubeconfig=" + kubeconfig);
    return process;
  }

  /** Creates a pipeline with the stages parse and count. */
  public Resource<HamstringPipeline> create(String name, String kafka) {
    client.resource(PIPELINE.formatted(name, kafka)).create();
    return client.resources(HamstringPipeline.class).inNamespace("default").withName(name);
  }

  /** Applies a merge patch that is written in YAML. */
  public void patch(Resource<HamstringPipeline> pipeline, String yaml) {
    var patch = client.getKubernetesSerialization().unmarshal("---\n" + yaml, JsonNode.class);
    var target = patch.has("status") ? pipeline.subresource("status") : pipeline;
    target.patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
  }

  /** Runs a command with arguments that spaces separate. */
  public Result run(
      BiFunction<PrintStream, ClusterOptions, Callable<Integer>> command, String arguments) {
    var out = new ByteArrayOutputStream();
    var err = new StringWriter();
    var options = new ClusterOptions(Map.of("KUBECONFIG", kubeconfig.toString()), Redirect.DISCARD);
    int code =
        LocalRunMain.withShortErrors(
                new CommandLine(command.apply(new PrintStream(out, true, UTF_8), options)))
            .setErr(new PrintWriter(err, true))
            .execute(arguments.split(" +"));
    return new Result(code, out.toString(UTF_8), err.toString());
  }

  @Override
  public void close() {
    client.close();
    api.close();
  }
}
