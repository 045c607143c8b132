package io.hamstring.cli.watch;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hamstring.cli.view.LocalRemedies;
import io.hamstring.contract.PrintableText;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.report.ProblemCode.Trait;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.report.ReportedProblem.Scope;
import io.hamstring.contract.report.StateReport;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.operator.resources.TerminationMessage;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.operator.spec.ReservedPodNames;
import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the problems and warnings of a local run directly from its pods and workers, so that they
 * are known before the operator reports them.
 */
public record WorkerWaits(KubernetesClient client, String namespace) {

  private static final Set<String> CANNOT_START =
      Set.of("CreateContainerConfigError", "RunContainerError");
  private static final int MAX_FAILED_STARTS = 4;
  private static final int TIMEOUT_MILLIS = 2_000;
  private static final int MAX_LINES_PER_POD = 2;

  /** A line for each container that the kubelet cannot start. */
  public List<String> containers() {
    return containerLines(
        container ->
            container.getState() != null
                && container.getState().getWaiting() != null
                && CANNOT_START.contains(container.getState().getWaiting().getReason()),
        (stage, container) ->
            "stage %s: container %s cannot start: %s"
                .formatted(
                    stage, container.getName(), container.getState().getWaiting().getMessage()));
  }

  /** Whether a container has exited with an error. */
  public boolean hasFailedContainer() {
    return pods()
        .flatMap(WorkerWaits::containersOf)
        .flatMap(container -> Stream.of(container.getState(), container.getLastState()))
        .anyMatch(
            state ->
                state != null
                    && state.getTerminated() != null
                    && state.getTerminated().getExitCode() != 0);
  }

  /** A line for each container that keeps terminating. */
  public List<String> crashLoops() {
    return containerLines(
        container ->
            container.getRestartCount() >= MAX_FAILED_STARTS
                && container.getState().getWaiting() != null
                && container.getLastState().getTerminated() != null,
        (stage, container) -> {
          var end = container.getLastState().getTerminated();
          return "stage %s cannot start: container %s keeps terminating with exit code %d%s"
              .formatted(stage, container.getName(), end.getExitCode(), causeOf(end.getMessage()));
        });
  }

  private List<String> containerLines(
      Predicate<ContainerStatus> isAffected, BiFunction<String, ContainerStatus, String> line) {
    return pods()
        .flatMap(
            pod -> containersOf(pod).filter(isAffected).map(one -> line.apply(stageOf(pod), one)))
        .map(PrintableText::of)
        .distinct()
        .toList();
  }

  private static String causeOf(String terminationMessage) {
    return TerminationMessage.problemIn(terminationMessage)
        .map(
            problem ->
                ": "
                    + problem
                    + TerminationMessage.classPathRemedy(terminationMessage)
                        .map(advice -> "; " + LocalRemedies.of(advice))
                        .orElse(""))
        .orElse("");
  }

  /**
   * A line for each problem that blocks a worker until the user changes the stage's code or the
   * pipeline.
   */
  public List<String> permanentWaits() {
    return lines(
        (stage, report) ->
            ReportedProblem.in(report).stream()
                .filter(problem -> problem.has(Trait.REQUIRES_EDIT))
                .map(problem -> "stage %s cannot continue: %s".formatted(stage, problem.text())));
  }

  private static Stream<ContainerStatus> containersOf(Pod pod) {
    return Stream.concat(
        pod.getStatus().getInitContainerStatuses().stream(),
        pod.getStatus().getContainerStatuses().stream());
  }

  /** A line for each blocked partition, limited to two per worker. */
  public List<String> partitions() {
    return lines(
        (stage, report) ->
            problemsOf(report, Scope.PARTITION)
                .map(
                    wait ->
                        "stage %s is blocked on %s-%s (%s)%s"
                            .formatted(
                                stage,
                                wait.partition().topic(),
                                wait.partition().partition(),
                                wait.general(),
                                wait.detail() == null ? "" : ": " + wait.detail())));
  }

  /** A line for each problem of a worker, such as a record that it is trying again. */
  public List<String> problems() {
    return lines(
        (stage, report) ->
            problemsOf(report, Scope.WORKER)
                .map(problem -> "stage %s: %s".formatted(stage, problem.text())));
  }

  private static Stream<ReportedProblem> problemsOf(WorkerReport report, Scope scope) {
    return ReportedProblem.in(report).stream()
        .filter(problem -> problem.scope() == scope)
        .limit(MAX_LINES_PER_POD);
  }

  /**
   * A line for each warning of a stage. In a short run, the pipeline status may not contain them
   * yet.
   */
  public List<String> warnings() {
    return lines(
        (stage, report) ->
            warningsIn(report).map(warning -> "stage %s: %s".formatted(stage, warning)));
  }

  private static Stream<String> warningsIn(WorkerReport report) {
    var ofState =
        Stream.ofNullable(report.diagnostics().state())
            .flatMap(state -> state.warnings().stream())
            .map(StateReport.Warning::detail);
    var emptyTables =
        Stream.ofNullable(report.extensions().lookup())
            .flatMap(lookup -> lookup.tables().stream())
            .filter(table -> table.loaded() && table.rows() == 0)
            .map(
                table ->
                    "lookup table %s is empty, so no lookup finds a row".formatted(table.name()));
    return Stream.of(ofState, report.diagnostics().warnings().stream(), emptyTables)
        .flatMap(warnings -> warnings);
  }

  /** The distinct lines that {@code describe} returns for the stage and report of each worker. */
  private List<String> lines(BiFunction<String, WorkerReport, Stream<String>> describe) {
    return pods()
        .flatMap(
            pod -> reportOf(pod).stream().flatMap(report -> describe.apply(stageOf(pod), report)))
        .map(PrintableText::of)
        .distinct()
        .toList();
  }

  /** Fetches a worker's {@code /report}; empty if the worker does not respond. */
  private static Optional<WorkerReport> reportOf(Pod pod) {
    var address = pod.getStatus().getPodIP();
    var port =
        pod.getSpec().getContainers().stream()
            .flatMap(container -> container.getPorts().stream())
            .filter(named -> WorkerPodConstants.PORT_NAME.equals(named.getName()))
            .findFirst();
    if (address == null || port.isEmpty()) {
      return Optional.empty();
    }
    try {
      var url = URI.create("http://%s:%s/report".formatted(address, port.get().getContainerPort()));
      var connection = url.toURL().openConnection(Proxy.NO_PROXY);
      connection.setConnectTimeout(TIMEOUT_MILLIS);
      connection.setReadTimeout(TIMEOUT_MILLIS);
      try (var body = connection.getInputStream()) {
        return Optional.of(Mappers.REPORTS.readValue(body, WorkerReport.class));
      }
    } catch (IOException unanswered) {
      return Optional.empty();
    }
  }

  private Stream<Pod> pods() {
    return ApiRetries.call(() -> client.pods().inNamespace(namespace).list()).getItems().stream()
        .filter(pod -> pod.getStatus() != null);
  }

  private static String stageOf(Pod pod) {
    return pod.getMetadata().getLabels().get(ReservedPodNames.COMPONENT);
  }
}
