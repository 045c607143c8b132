package io.hamstring.cli.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.cli.cluster.ClusterOptions;
import io.hamstring.cli.cluster.StageArguments;
import io.hamstring.cli.runtime.CleanUp;
import io.hamstring.contract.DurationFormat;
import io.hamstring.contract.PrintableText;
import io.hamstring.operator.replay.Replay;
import io.hamstring.operator.spec.ReplayRequest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code hamstring replay}. */
@Command(
    name = "replay",
    header = "Processes records or dead letters again, or unblocks a partition.",
    description =
        "Shows the operator's dry run, asks you, adds the request to spec.replays, and follows it. Requests of other stages stay.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the request has completed, now or earlier, had nothing to do, or was printed",
      "1:the request was refused or declined, has failed, or has vanished",
      "2:the command line is invalid",
      "3:the request has not ended within --timeout, and remains"
    })
public final class ReplayCommand implements Callable<Integer> {

  private static final int TIMED_OUT = 3;
  private static final long POLL_MILLIS = 500;

  private final InputStream in;
  private final PrintStream out;
  private final Pause pause;
  private String lastProgress = "";

  @Mixin private final StageArguments stage = new StageArguments();
  @Mixin private final RequestOptions options = new RequestOptions();
  @Mixin private final ClusterOptions cluster;

  @Option(
      names = {"-y", "--yes"},
      description = "Does not ask. Needs --id.")
  private boolean isConfirmed;

  @Option(
      names = "--print",
      description = "Only prints the request as YAML, for a pipeline in Git. Needs no cluster.")
  private boolean onlyPrints;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      description = "How long to wait for the dry run, and then for the request. Default: 10m.")
  private String timeout = "10m";

  /** The wait between two reads of the status. */
  @FunctionalInterface
  interface Pause {
    void await() throws InterruptedException;
  }

  public ReplayCommand(InputStream in, PrintStream out, ClusterOptions cluster) {
    this(in, out, cluster, () -> Thread.sleep(POLL_MILLIS));
  }

  ReplayCommand(InputStream in, PrintStream out, ClusterOptions cluster, Pause pause) {
    this.in = in;
    this.out = out;
    this.cluster = cluster;
    this.pause = pause;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    var request = options.request(stage.name());
    if (isConfirmed && !options.hasId()) {
      throw options.invalid(
          "--yes needs --id, so that a repeated command does not run the request twice");
    }
    if (!timeout.matches(DurationFormat.PATTERN)) {
      throw options.invalid("--timeout must be a duration such as 90s or 1h30m");
    }
    if (onlyPrints) {
      print(request);
      return ExitCode.OK;
    }
    return cluster.run(
        client -> {
          var metadata = stage.pipelineIn(cluster, client).getMetadata();
          var pipeline =
              client
                  .resources(HamstringPipeline.class)
                  .inNamespace(metadata.getNamespace())
                  .withName(metadata.getName());
          return run(new RequestClient(pipeline, stage.name()), request);
        });
  }

  private void print(ReplayRequest request) throws IOException {
    var yaml =
        YAMLMapper.builder()
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .enable(YAMLGenerator.Feature.INDENT_ARRAYS_WITH_INDICATOR)
            .build();
    var document = yaml.createObjectNode();
    document.putObject("spec").putArray("replays").add(StageRequests.entryOf(request));
    out.println(
        "# Replace an earlier request of this stage, and keep the requests of other stages.");
    out.print(yaml.writeValueAsString(document));
  }

  private int run(RequestClient client, ReplayRequest request)
      throws IOException, InterruptedException {
    var before = client.read();
    var earlier = before.resultOf(request.id());
    if (earlier.isPresent()) {
      return repeat(earlier.get(), request);
    }
    var dryRun = RequestOptions.dryRunOf(request);
    try (var withdrawal = new CleanUp(() -> withdraw(client, dryRun, before))) {
      client.update(current -> checkedEntry(current, dryRun));
      var planned = awaitDryRun(client, dryRun);
      if (hasNoDeadLetters(planned.statusOf(dryRun.id()).orElseThrow())) {
        say("No dead letter remains, so nothing was requested.");
        return ExitCode.OK;
      }
      preview(planned, dryRun);
      confirm();
      // The dry run is still there only if nobody has made another request since.
      client.update(
          current -> {
            if (!current.asksFor(dryRun) && !current.asksFor(request)) {
              throw vanished("");
            }
            return StageRequests.entryOf(request);
          });
      withdrawal.cancel();
    }
    say("Requested as %s. It continues if you end this command.".formatted(request.id()));
    if (follow(client, request).isEmpty()) {
      cluster.note(
          "request %s has not ended after %s. It remains in spec.replays, so do not repeat it; 'hamstring status' shows its phase"
              .formatted(request.id(), timeout));
      return TIMED_OUT;
    }
    return ExitCode.OK;
  }

  private int repeat(Replay earlier, ReplayRequest request) throws IOException {
    if (!earlier.hasContentOf(request)) {
      throw new IOException(
          "another request has had the ID %s; choose a new --id".formatted(request.id()));
    }
    if (!earlier.hasCompleted()) {
      throw new IOException(
          "request %s has failed before, and an ID runs once: %s"
              .formatted(request.id(), earlier.message()));
    }
    say("Request %s has completed before, so nothing was done.".formatted(request.id()));
    return ExitCode.OK;
  }

  private static JsonNode checkedEntry(StageRequests current, ReplayRequest request)
      throws IOException {
    var unfinished = current.unfinished();
    if (unfinished.isPresent()) {
      throw new IOException(
          "stage %s has the unfinished request %s; wait until 'hamstring status' shows its end, or remove it from spec.replays to cancel it"
              .formatted(request.stage(), unfinished.get()));
    }
    var problems = current.problemsWith(request);
    if (!problems.isEmpty()) {
      throw new IOException("nothing was requested: " + String.join(". ", problems));
    }
    return StageRequests.entryOf(request);
  }

  private StageRequests awaitDryRun(RequestClient client, ReplayRequest dryRun)
      throws IOException, InterruptedException {
    say("Waiting for the operator's dry run.");
    var current =
        follow(client, dryRun)
            .orElseThrow(
                () ->
                    new IOException(
                        "the dry run has not ended after %s, so nothing was requested; check 'hamstring status', and that the operator runs"
                            .formatted(timeout)));
    var effect = current.statusOf(dryRun.id()).orElseThrow().message();
    if (effect.startsWith(Replay.WOULD_FAIL)) {
      throw new IOException("the request " + effect);
    }
    return current;
  }

  private static boolean hasNoDeadLetters(Replay dryRun) {
    return dryRun.action() == ReplayRequest.Action.DEAD_LETTERS && dryRun.records() == 0;
  }

  private void preview(StageRequests current, ReplayRequest dryRun) throws IOException {
    var effect = current.statusOf(dryRun.id()).orElseThrow().message();
    var metadata = current.resource().getMetadata();
    var settings = stage.settingsIn(current.resource());
    say(
        "The pipeline is in the Kubernetes context %s, and uses Kafka at %s."
            .formatted(cluster.context(), settings.kafka().bootstrapServers()));
    say(
        "Stage %s of pipeline %s in namespace %s %s."
            .formatted(stage.name(), metadata.getName(), metadata.getNamespace(), effect));
    if (dryRun.action() == ReplayRequest.Action.DEAD_LETTERS) {
      say(
          "That number includes transaction markers and other stages' records; 'hamstring dead-letters' counts exactly.");
    }
    say("The stage's workers restart for this.");
    RequestWarnings.of(dryRun, current, settings.stage().inputs())
        .forEach(warning -> say("Warning: " + warning + "."));
  }

  private void confirm() throws IOException {
    if (isConfirmed) {
      return;
    }
    out.print("Continue? [y/N] ");
    out.flush();
    var answer = new BufferedReader(new InputStreamReader(in, UTF_8)).readLine();
    out.println();
    if (answer == null) {
      throw new IOException(
          "there is no answer, so nothing was requested; in a script, add --yes and --id");
    }
    if (!answer.strip().matches("(?i)y|yes")) {
      throw new IOException("nothing was requested");
    }
  }

  /**
   * Removes the dry run. The request that it has replaced returns only if the operator still knows
   * its result, because it could otherwise run again.
   */
  private void withdraw(RequestClient client, ReplayRequest dryRun, StageRequests before) {
    try {
      client.update(
          current -> {
            if (!current.asksFor(dryRun)) {
              return current.entry();
            }
            boolean isRemembered =
                current.statusOf(dryRun.id()).isPresent()
                    && current.resultOf(before.requestedId()).isPresent();
            return isRemembered ? before.entry() : JsonNodeFactory.instance.missingNode();
          });
    } catch (IOException | KubernetesClientException failure) {
      cluster.note("cannot remove the dry run from spec.replays; it has no effect there");
    }
  }

  /**
   * Prints the phases, and returns the resource that shows the success; empty after the timeout.
   */
  private Optional<StageRequests> follow(RequestClient client, ReplayRequest request)
      throws IOException, InterruptedException {
    long end = System.nanoTime() + DurationFormat.parse(timeout).toNanos();
    do {
      pause.await();
      try {
        var current = client.read();
        if (hasSucceeded(current, request)) {
          return Optional.of(current);
        }
      } catch (KubernetesClientException outage) {
        progress("Trying again: " + cluster.explain(outage));
      }
    } while (System.nanoTime() - end < 0);
    return Optional.empty();
  }

  private boolean hasSucceeded(StageRequests current, ReplayRequest request) throws IOException {
    var status = current.statusOf(request.id());
    var phase = status.map(Replay::phase).orElse(Replay.Phase.PENDING);
    // A request that has begun can complete although it was removed, so its status decides.
    if (phase.isBeforeStart() && !current.asksFor(request)) {
      throw vanished("");
    }
    if (phase == Replay.Phase.FAILED) {
      var reason = status.orElseThrow().message();
      throw current.asksFor(request)
          ? new IOException("the request has failed: " + reason)
          : vanished(" (" + reason + ")");
    }
    if (phase == Replay.Phase.DRY_RUN) {
      return request.isDryRun();
    }
    current
        .obstacle()
        .filter(obstacle -> !phase.isFinal())
        .or(() -> status.map(replay -> phase.id() + ": " + replay.message()))
        .ifPresent(this::progress);
    return phase == Replay.Phase.COMPLETED;
  }

  private static IOException vanished(String detail) {
    return new IOException(
        "the request has vanished from spec.replays%s, and was not submitted again; 'hamstring status' shows what has run. If Git manages the pipeline, commit the output of --print"
            .formatted(detail));
  }

  private void progress(String line) {
    if (!line.equals(lastProgress)) {
      lastProgress = line;
      say(line);
    }
  }

  private void say(String line) {
    out.println(PrintableText.of(line));
  }
}
