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
    header = "Reprocess records or dead letters, or unblock a partition.",
    description =
        "Perform a dry run, prompt for confirmation, add the request to spec.replays, and track"
            + " its progress. Requests for other stages are not affected.",
    footerHeading = "%nActions:%n",
    footer = {
      "  deadLetters    Reprocess the stage's dead letters. They are processed after",
      "                 newer records, so they can overwrite newer results.",
      "  skip           Skip the blocking record at --topic, --partition and --offset.",
      "                 The record produces no output and no dead letter.",
      "  skipTimer      Skip the blocking timer at --topic, --partition and --timer.",
      "                 The timer is removed without firing.",
      "  fromBeginning  Rewind to the earliest retained records.",
      "  fromTime       Rewind to the first offset at or after --time.",
      "  fromOffsets    Move the listed partitions to --offset, or retry a blocking",
      "                 record or timer by giving the partition's offset.",
      "  keepState      Resume partitions that are blocked by mismatched or unproven",
      "                 state, keeping that state. Updates can be repeated or missing.",
      "  discardState   Resume those partitions with an empty state. Cannot be undone.",
      "  fromDatabase   Resume a sql stage from the offsets in its restored database,",
      "                 without applying any record twice.",
      "",
      "fromBeginning, fromTime and fromOffsets clear the state and timers of each",
      "partition whose offset changes. Reprocessed records produce duplicate outputs."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the request completed (now or earlier), had nothing to do, or was printed",
      "1:the request was rejected, declined or removed, or it failed",
      "2:the command line is invalid",
      "3:the request did not finish within --timeout and is still active"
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
      description = "Skip the confirmation prompt. Requires --id.")
  private boolean isConfirmed;

  @Option(
      names = "--print",
      description =
          "Print the request as YAML without submitting it, for GitOps. Does not require a"
              + " cluster.")
  private boolean onlyPrints;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      description =
          "Maximum time to wait, applied separately to the dry run and the request. Default:"
              + " 10m.")
  private String timeout = "10m";

  /** Sleeps between two reads of the pipeline status. */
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
          "--yes requires --id, so that repeating the command does not run the request twice");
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
        printLine("There are no dead letters to replay, so no request was submitted.");
        return ExitCode.OK;
      }
      preview(planned, dryRun);
      confirm();
      // Replace the dry run in spec.replays with the real request. If the stage's entry is neither
      // the dry run nor the real request, someone else has changed it in the meantime, so fail.
      client.update(
          current -> {
            if (!current.asksFor(dryRun) && !current.asksFor(request)) {
              throw requestRemoved("");
            }
            return StageRequests.entryOf(request);
          });
      withdrawal.cancel();
    }
    printLine(
        "Submitted request %s. Interrupting this command does not cancel the request."
            .formatted(request.id()));
    if (follow(client, request).isEmpty()) {
      cluster.note(
          ("request %s did not finish within %s. It remains in spec.replays, so do not resubmit"
                  + " it; track it with 'hamstring status'")
              .formatted(request.id(), timeout));
      return TIMED_OUT;
    }
    return ExitCode.OK;
  }

  private int repeat(Replay earlier, ReplayRequest request) throws IOException {
    if (!earlier.hasContentOf(request)) {
      throw new IOException(
          "the ID %s was already used by a different request; choose a new --id"
              .formatted(request.id()));
    }
    if (!earlier.hasCompleted()) {
      throw new IOException(
          "request %s already failed, and each ID runs only once: %s"
              .formatted(request.id(), earlier.message()));
    }
    printLine("Request %s has already completed, so nothing was done.".formatted(request.id()));
    return ExitCode.OK;
  }

  private static JsonNode checkedEntry(StageRequests current, ReplayRequest request)
      throws IOException {
    var unfinished = current.unfinished();
    if (unfinished.isPresent()) {
      throw new IOException(
          ("stage %s has the unfinished request %s; wait until 'hamstring status' shows that it"
                  + " has finished, or remove it from spec.replays to cancel it")
              .formatted(request.stage(), unfinished.get()));
    }
    var problems = current.problemsWith(request);
    if (!problems.isEmpty()) {
      throw new IOException("no request was submitted: " + String.join(". ", problems));
    }
    return StageRequests.entryOf(request);
  }

  private StageRequests awaitDryRun(RequestClient client, ReplayRequest dryRun)
      throws IOException, InterruptedException {
    printLine("Waiting for the operator's dry run.");
    var current =
        follow(client, dryRun)
            .orElseThrow(
                () ->
                    new IOException(
                        ("the dry run did not finish within %s, so no request was submitted;"
                                + " check 'hamstring status', and verify that the operator is running")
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
    printLine(
        "The pipeline is in the Kubernetes context %s, and uses Kafka at %s."
            .formatted(cluster.context(), settings.kafka().bootstrapServers()));
    printLine(
        "Stage %s of pipeline %s in namespace %s %s."
            .formatted(stage.name(), metadata.getName(), metadata.getNamespace(), effect));
    if (dryRun.action() == ReplayRequest.Action.DEAD_LETTERS) {
      printLine(
          "This count includes transaction markers and other stages' records; run 'hamstring"
              + " dead-letters' for the exact count.");
    }
    printLine("The stage's workers will be restarted.");
    RequestWarnings.of(dryRun, current, settings.stage().inputs())
        .forEach(warning -> printLine("Warning: " + warning + "."));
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
          "no confirmation was received, so no request was submitted; in a script, add --yes and"
              + " --id");
    }
    if (!answer.strip().matches("(?i)y|yes")) {
      throw new IOException("no request was submitted");
    }
  }

  /**
   * Removes the dry run from {@code spec.replays}. The dry run may have replaced an earlier request
   * of the stage. That request is put back only if the status still contains its result, because
   * the operator could otherwise run it again.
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
      cluster.note("cannot remove the dry run from spec.replays; the leftover entry has no effect");
    }
  }

  /**
   * Polls the pipeline status, and prints the progress of the replay request. Returns the latest
   * snapshot once the request has succeeded, or empty on timeout.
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
        progress("Retrying: " + cluster.explain(outage));
      }
    } while (System.nanoTime() - end < 0);
    return Optional.empty();
  }

  private boolean hasSucceeded(StageRequests current, ReplayRequest request) throws IOException {
    var status = current.statusOf(request.id());
    var phase = status.map(Replay::phase).orElse(Replay.Phase.PENDING);
    // Fail on a request that was removed from the spec only if it has not started. A request that
    // has started can still complete.
    if (phase.isBeforeStart() && !current.asksFor(request)) {
      throw requestRemoved("");
    }
    if (phase == Replay.Phase.FAILED) {
      var reason = status.orElseThrow().message();
      throw current.asksFor(request)
          ? new IOException("the request failed: " + reason)
          : requestRemoved(" (" + reason + ")");
    }
    if (phase == Replay.Phase.DRY_RUN) {
      return request.isDryRun();
    }
    current
        .obstacle()
        .filter(_ -> !phase.isFinal())
        .or(() -> status.map(replay -> phase.id() + ": " + replay.message()))
        .ifPresent(this::progress);
    return phase == Replay.Phase.COMPLETED;
  }

  private static IOException requestRemoved(String detail) {
    return new IOException(
        ("the request was removed from spec.replays%s and was not resubmitted; run 'hamstring"
                + " status' to see which requests ran. If the pipeline is managed with GitOps, commit"
                + " the output of --print")
            .formatted(detail));
  }

  private void progress(String line) {
    if (!line.equals(lastProgress)) {
      lastProgress = line;
      printLine(line);
    }
  }

  private void printLine(String line) {
    out.println(PrintableText.of(line));
  }
}
