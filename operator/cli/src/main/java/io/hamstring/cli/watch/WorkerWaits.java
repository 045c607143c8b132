package io.hamstring.cli.watch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hamstring.contract.PrintableText;
import io.hamstring.contract.ProcessorKind;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.report.ReportClassifier;
import io.hamstring.contract.report.WaitCause;
import io.hamstring.operator.resources.TerminationMessage;
import io.hamstring.operator.spec.ReservedPodNames;
import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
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
  private static final ObjectMapper JSON = new ObjectMapper();

  /** A line for each container that the kubelet cannot start. */
  public List<String> containers() {
    return pods()
        .flatMap(
            pod ->
                containersOf(pod)
                    .filter(
                        container ->
                            container.getState() != null
                                && container.getState().getWaiting() != null)
                    .filter(
                        container ->
                            CANNOT_START.contains(container.getState().getWaiting().getReason()))
                    .map(
                        container ->
                            "stage %s: container %s cannot start: %s"
                                .formatted(
                                    stageOf(pod),
                                    container.getName(),
                                    container.getState().getWaiting().getMessage())))
        .map(PrintableText::of)
        .distinct()
        .toList();
  }

  /** A line for each container that keeps terminating. */
  public List<String> crashLoops() {
    return pods()
        .flatMap(
            pod ->
                containersOf(pod)
                    .filter(
                        container ->
                            container.getRestartCount() >= MAX_FAILED_STARTS
                                && container.getState().getWaiting() != null
                                && container.getLastState().getTerminated() != null)
                    .map(
                        container ->
                            ("stage %s cannot start: container %s keeps terminating with exit"
                                    + " code %d%s")
                                .formatted(
                                    stageOf(pod),
                                    container.getName(),
                                    container.getLastState().getTerminated().getExitCode(),
                                    causeOf(
                                        container.getLastState().getTerminated().getMessage()))))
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
                    + TerminationMessage.classPathRemedy(problem).map("; "::concat).orElse(""))
        .orElse("");
  }

  /**
   * A line for each problem that blocks a worker until the user changes the stage's code or the
   * pipeline.
   *
   * @param processorOf returns the kind of processor for a stage name; called only if a worker of
   *     that stage reports a problem
   */
  public List<String> permanentWaits(Function<String, ProcessorKind> processorOf) {
    return pods()
        .flatMap(
            pod ->
                permanentWaits(reportOf(pod), () -> processorOf.apply(stageOf(pod)))
                    .map(detail -> "stage %s cannot continue: %s".formatted(stageOf(pod), detail)))
        .map(PrintableText::of)
        .toList();
  }

  private static Stream<String> permanentWaits(JsonNode report, Supplier<ProcessorKind> processor) {
    var waits =
        Stream.of(
                report.path("partitions").valueStream().map(partition -> partition.path("waiting")),
                report.at("/diagnostics/problems").valueStream(),
                Stream.of(report.path("recovery")))
            .flatMap(source -> source)
            .filter(JsonNode::isObject)
            .toList();
    if (waits.isEmpty()) {
      return Stream.empty();
    }
    var classifier = new ReportClassifier(processor.get());
    return waits.stream()
        .filter(
            wait ->
                WaitCause.STAGE_FAULT.name().equals(wait.path("cause").asText())
                    || classifier.requiresEdit(wait.path("detail").asText()))
        .map(wait -> wait.path("detail").asText());
  }

  private static Stream<ContainerStatus> containersOf(Pod pod) {
    return Stream.concat(
        pod.getStatus().getInitContainerStatuses().stream(),
        pod.getStatus().getContainerStatuses().stream());
  }

  /** A line for each blocked partition, limited to two per worker. */
  public List<String> partitions() {
    return pods()
        .flatMap(
            pod ->
                reportOf(pod)
                    .path("partitions")
                    .valueStream()
                    .filter(partition -> partition.hasNonNull("waiting"))
                    .limit(MAX_LINES_PER_POD)
                    .map(partition -> describe(pod, partition)))
        .map(PrintableText::of)
        .toList();
  }

  /** A line for each problem of a worker, such as a record that it is trying again. */
  public List<String> problems() {
    return pods()
        .flatMap(
            pod ->
                reportOf(pod)
                    .at("/diagnostics/problems")
                    .valueStream()
                    .limit(MAX_LINES_PER_POD)
                    .map(
                        problem ->
                            "stage %s: %s"
                                .formatted(stageOf(pod), problem.path("detail").asText())))
        .map(PrintableText::of)
        .distinct()
        .toList();
  }

  /**
   * A line for each warning of a stage. In a short run, the pipeline status may not contain them
   * yet.
   */
  public List<String> warnings() {
    return pods()
        .flatMap(
            pod ->
                warningsIn(reportOf(pod))
                    .map(warning -> "stage %s: %s".formatted(stageOf(pod), warning)))
        .map(PrintableText::of)
        .distinct()
        .toList();
  }

  private static Stream<String> warningsIn(JsonNode report) {
    var diagnostics = report.path("diagnostics");
    var emptyTables =
        report
            .at("/extensions/lookup/tables")
            .valueStream()
            .filter(table -> table.path("loaded").asBoolean() && table.path("rows").asLong() == 0)
            .map(
                table ->
                    "lookup table %s is empty, so no lookup finds a row"
                        .formatted(table.path("name").asText()));
    return Stream.concat(
        Stream.concat(
                diagnostics
                    .at("/state/warnings")
                    .valueStream()
                    .map(warning -> warning.path("detail")),
                diagnostics.path("warnings").valueStream())
            .map(JsonNode::asText),
        emptyTables);
  }

  private static String describe(Pod pod, JsonNode partition) {
    var detail = partition.at("/waiting/detail").asText("");
    return "stage %s is blocked on %s-%s (%s)%s"
        .formatted(
            stageOf(pod),
            partition.path("topic").asText(),
            partition.path("partition").asText(),
            partition.at("/waiting").hasNonNull("cause")
                ? partition.at("/waiting/cause").asText()
                : partition.at("/waiting/reason").asText(),
            detail.isEmpty() ? "" : ": " + detail);
  }

  /** Fetches a worker's {@code /report}; a missing node if the worker does not respond. */
  private static JsonNode reportOf(Pod pod) {
    var address = pod.getStatus().getPodIP();
    var port =
        pod.getSpec().getContainers().stream()
            .flatMap(container -> container.getPorts().stream())
            .filter(named -> WorkerPodConstants.PORT_NAME.equals(named.getName()))
            .findFirst();
    if (address == null || port.isEmpty()) {
      return MissingNode.getInstance();
    }
    try {
      var url = URI.create("http://%s:%s/report".formatted(address, port.get().getContainerPort()));
      var connection = url.toURL().openConnection(Proxy.NO_PROXY);
      connection.setConnectTimeout(TIMEOUT_MILLIS);
      connection.setReadTimeout(TIMEOUT_MILLIS);
      try (var body = connection.getInputStream()) {
        return JSON.readTree(body);
      }
    } catch (IOException unanswered) {
      return MissingNode.getInstance();
    }
  }

  private Stream<Pod> pods() {
    return client.pods().inNamespace(namespace).list().getItems().stream()
        .filter(pod -> pod.getStatus() != null);
  }

  private static String stageOf(Pod pod) {
    return pod.getMetadata().getLabels().get(ReservedPodNames.COMPONENT);
  }
}
