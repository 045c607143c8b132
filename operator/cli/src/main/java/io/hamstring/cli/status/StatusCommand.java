package io.hamstring.cli.status;

import com.google.common.base.Throwables;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.contract.PrintableText;
import io.hamstring.operator.KubernetesClientFactory;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.HttpURLConnection;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code hamstring status}. */
@Command(
    name = "status",
    header = "Shows the stages and problems of a pipeline, on a cluster or in a local run.",
    description =
        "Prints workers, lag, versions and replays, and each problem with its remedy. It changes"
            + " nothing. For a local run, copy the line 'status' that 'hamstring run' prints.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the status was shown, whether or not the pipeline is healthy",
      "1:the cluster or the pipeline was not found, or access was denied",
      "2:the command line is invalid"
    })
public final class StatusCommand implements Callable<Integer> {

  private static final int NOT_SHOWN = 1;
  private static final int MAX_SUGGESTIONS = 10;

  private final PrintStream out;
  private final Map<String, String> variables;
  private final Redirect pluginMessages;

  @Spec private CommandSpec command;

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "Default: the only pipeline of the namespace, or a list if there are several.")
  private String name;

  @Option(
      names = {"-n", "--namespace"},
      paramLabel = "NAMESPACE",
      description = "Default: that of the context.")
  private String namespace;

  @Option(
      names = "--kubeconfig",
      paramLabel = "FILE",
      description = "Default: the files in KUBECONFIG, or ~/.kube/config.")
  private Path kubeconfig;

  @Option(names = "--context", paramLabel = "NAME", description = "Default: the current context.")
  private String context;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Shows this help.")
  private boolean help;

  public StatusCommand(PrintStream out) {
    this(out, System.getenv(), Redirect.INHERIT);
  }

  StatusCommand(PrintStream out, Map<String, String> variables, Redirect pluginMessages) {
    this.pluginMessages = pluginMessages;
    this.out = out;
    this.variables = variables;
  }

  @Override
  public Integer call() {
    try {
      var config = Kubeconfig.read(kubeconfig, context, variables, pluginMessages);
      // A person is waiting.
      config.setRequestRetryBackoffLimit(1);
      if (namespace == null || namespace.isEmpty()) {
        namespace = config.getNamespace() == null ? "default" : config.getNamespace();
      }
      try (var client = KubernetesClientFactory.create(config)) {
        show(client);
      }
      return ExitCode.OK;
    } catch (IOException e) {
      return fail(e.getMessage());
    } catch (KubernetesClientException e) {
      return fail(explain(e));
    }
  }

  private void show(KubernetesClient client) throws IOException {
    var inNamespace = client.resources(HamstringPipeline.class).inNamespace(namespace);
    var pipelines =
        name == null || name.isEmpty()
            ? inNamespace.list().getItems()
            : Stream.ofNullable(inNamespace.withName(name).get()).toList();
    if (pipelines.isEmpty()) {
      throw new IOException(
          "namespace %s has no pipeline%s%s"
              .formatted(namespace, name == null ? "" : " '" + name + "'", suggestions(client)));
    }
    var screens =
        pipelines.stream()
            .map(
                pipeline ->
                    new StatusScreen(pipeline, DeployedStage.read(client, pipeline), Instant.now()))
            .toList();
    if (pipelines.size() > 1) {
      StatusScreen.overview(screens).forEach(out::println);
      out.println();
      out.println("Add the name of a pipeline to see its stages and the remedies.");
      return;
    }
    screens.get(0).lines(deployment -> StageVersion.read(client, deployment)).forEach(out::println);
  }

  /** Names the pipelines that exist, if the user may list them. */
  private static String suggestions(KubernetesClient client) {
    List<HamstringPipeline> all;
    try {
      all = client.resources(HamstringPipeline.class).inAnyNamespace().list().getItems();
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
      return "";
    }
    return all.isEmpty()
        ? ""
        : all.stream()
            .limit(MAX_SUGGESTIONS)
            .map(
                one ->
                    "'-n "
                        + one.getMetadata().getNamespace()
                        + " "
                        + one.getMetadata().getName()
                        + "'")
            .collect(Collectors.joining(", ", "; try ", ""));
  }

  /** The client's own messages contain the URL, which for a local run is a secret. */
  private String explain(KubernetesClientException failure) {
    if (Throwables.getRootCause(failure) instanceof FileSystemException unreadable) {
      return "cannot read %s, which the kubeconfig names".formatted(unreadable.getFile());
    }
    return switch (failure.getCode()) {
      case HttpURLConnection.HTTP_UNAUTHORIZED ->
          "the API server rejects your credentials; log in to the cluster again";
      case HttpURLConnection.HTTP_FORBIDDEN ->
          "you may not read hamstringpipelines in namespace %s; ask for get and list, or choose another namespace with -n"
              .formatted(namespace);
      case HttpURLConnection.HTTP_NOT_FOUND ->
          "this cluster does not know HamstringPipelines; install the operator, or choose another cluster with --context";
      default ->
          failure.getStatus() == null
              ? "cannot reach the API server (%s); check the kubeconfig. That of a local run ends with the run"
                  .formatted(
                      Objects.requireNonNullElse(
                          Throwables.getRootCause(failure).getMessage(), "no connection"))
              : "the API server answers: " + failure.getStatus().getMessage();
    };
  }

  private int fail(String message) {
    command
        .commandLine()
        .getErr()
        .println(command.qualifiedName() + ": " + PrintableText.of(message));
    return NOT_SHOWN;
  }
}
