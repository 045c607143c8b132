package io.hamstring.cli.status;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.cli.cluster.ClusterOptions;
import io.hamstring.contract.DurationFormat;
import java.io.IOException;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code hamstring status}. */
@Command(
    name = "status",
    header = "Show a pipeline's stages and problems, in a cluster or a local run.",
    description =
        "Print workers, lag, versions, replays, and each problem with its recommended action."
            + " This command is read-only. For a local run, copy the 'status' line from the"
            + " output of 'hamstring run'.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the status was shown, whether or not the pipeline is healthy; with --wait, all versions are proven, or untested with --allow-untested",
      "1:the cluster or the pipeline was not found, or access was denied",
      "2:the command line is invalid",
      "3:--wait: a version is deployed but untested, for example without input records",
      "4:--wait: the rollout failed, or the spec cannot be applied",
      "5:--wait: the rollout is unfinished at the timeout, or reconciliation is paused"
    })
public final class StatusCommand implements Callable<Integer> {

  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);

  private final PrintStream out;

  @Spec private CommandSpec command;

  @Mixin private final ClusterOptions cluster;

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description =
          "Pipeline name. If omitted, show the only pipeline in the namespace, or a list if"
              + " there are several.")
  private String name;

  @Option(
      names = {"-A", "--all-namespaces"},
      description = "Select pipelines in all namespaces.")
  private boolean allNamespaces;

  @Option(
      names = "--wait",
      description = "Wait until all selected pipelines are proven, or one rollout fails.")
  private boolean waits;

  @Option(
      names = "--allow-untested",
      description =
          "With --wait, also accept ready pipelines whose workers are updated but have not finished"
              + " their canary trial, and list those stages.")
  private boolean allowsUntested;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      description = "Time limit for --wait. Default: 10m.")
  private String timeout;

  public StatusCommand(PrintStream out, ClusterOptions cluster) {
    this.out = out;
    this.cluster = cluster;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (allNamespaces && name != null) {
      throw invalid("-A cannot be combined with a pipeline name; use -n NAMESPACE");
    }
    if (allowsUntested && !waits) {
      throw invalid("--allow-untested requires --wait");
    }
    var limit = timeLimit();
    return cluster.run(
        client -> {
          var pipelines =
              allNamespaces ? requireAnyPipeline(client) : cluster.pipelines(client, name);
          if (waits) {
            return new RolloutWaiter(
                    out, () -> find(client), RolloutWaiter.Timer.start(), allowsUntested)
                .await(pipelines, limit)
                .exitCode();
          }
          show(client, pipelines);
          return ExitCode.OK;
        });
  }

  private Duration timeLimit() {
    if (timeout == null) {
      return DEFAULT_TIMEOUT;
    }
    if (!waits) {
      throw invalid("--timeout requires --wait");
    }
    if (!timeout.matches(DurationFormat.PATTERN)) {
      throw invalid("--timeout must be a duration such as 90s or 1h30m");
    }
    return DurationFormat.parse(timeout);
  }

  private ParameterException invalid(String message) {
    return new ParameterException(command.commandLine(), message);
  }

  private List<HamstringPipeline> find(KubernetesClient client) {
    return allNamespaces
        ? client.resources(HamstringPipeline.class).inAnyNamespace().list().getItems()
        : cluster.find(client, name);
  }

  private List<HamstringPipeline> requireAnyPipeline(KubernetesClient client) throws IOException {
    try {
      var pipelines = find(client);
      if (pipelines.isEmpty()) {
        throw new IOException("no pipelines were found in any namespace");
      }
      return pipelines;
    } catch (KubernetesClientException failure) {
      if (failure.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        throw new IOException(
            "you are not allowed to list hamstringpipelines in all namespaces; use -n instead of -A",
            failure);
      }
      throw failure;
    }
  }

  private void show(KubernetesClient client, List<HamstringPipeline> pipelines) {
    var screens =
        pipelines.stream()
            .map(
                pipeline ->
                    new StatusScreen(pipeline, DeployedStage.read(client, pipeline), Instant.now()))
            .toList();
    if (allNamespaces || pipelines.size() > 1) {
      StatusScreen.overview(screens, allNamespaces).forEach(out::println);
      out.println();
      out.println(
          allNamespaces
              ? "Replace -A with '-n NAMESPACE NAME' to see a pipeline's stages and"
                  + " recommended actions."
              : "Specify a pipeline name to see its stages and recommended actions.");
      return;
    }
    screens
        .getFirst()
        .lines(deployment -> StageVersion.read(client, deployment))
        .forEach(out::println);
  }
}
