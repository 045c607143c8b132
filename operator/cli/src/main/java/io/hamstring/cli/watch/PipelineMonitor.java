package io.hamstring.cli.watch;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.api.v1alpha1.PipelineCondition;
import io.hamstring.api.v1alpha1.ReplayStatus;
import io.hamstring.cli.view.ProblemLines;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.operator.replay.PipelineReplays;
import io.hamstring.operator.spec.ReservedPodNames;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Reads the state of one pipeline from the API server.
 *
 * @param stages names of the stages in their order
 */
public record PipelineMonitor(
    KubernetesClient client, String namespace, String pipeline, List<String> stages) {

  /**
   * Returns the current settings of those stages for which the operator has created a Deployment.
   */
  public PipelineSettings settings() {
    return ApiRetries.call(this::readSettings);
  }

  private PipelineSettings readSettings() {
    return new PipelineSettings(
        client.apps().deployments().inNamespace(namespace).list().getItems().stream()
            .flatMap(
                deployment ->
                    ReservedPodNames.configOf(deployment.getSpec().getTemplate().getSpec())
                        .stream())
            .flatMap(
                name ->
                    Stream.ofNullable(
                        client.configMaps().inNamespace(namespace).withName(name).get()))
            .map(configMap -> configMap.getData())
            .filter(data -> data != null && data.containsKey(WorkerPodConstants.CONFIG_FILE))
            .map(data -> PipelineSettings.parse(data.get(WorkerPodConstants.CONFIG_FILE)))
            .filter(settings -> settings.pipeline().equals(pipeline))
            .sorted(Comparator.comparingInt(settings -> stages.indexOf(settings.stage().name())))
            .toList());
  }

  public boolean isReady() {
    return condition("Ready", "True").isPresent() && condition("Progressing", "False").isPresent();
  }

  /** Returns the condition of this type if it has this status. */
  public Optional<PipelineCondition> condition(String type, String status) {
    return conditions().stream()
        .filter(condition -> condition.type.equals(type))
        .filter(condition -> condition.status.equals(status))
        .findFirst();
  }

  public List<PipelineCondition> conditions() {
    return status().map(ProblemLines::conditionsOf).orElse(List.of());
  }

  public List<ReplayStatus> replays() {
    return status().map(s -> s.replays).orElse(List.of());
  }

  /** The ready and the wanted workers of all stages, such as {@code 6/7}. */
  public String workers() {
    return status().map(s -> s.summary).map(s -> s.workers).orElse("0");
  }

  /** Waits up to two minutes until the operator has seen the pipeline. */
  public void awaitStatus() {
    resource()
        .waitUntilCondition(
            found -> found != null && PipelineReplays.hasBeenSeen(found), 2, TimeUnit.MINUTES);
  }

  private Optional<HamstringPipelineStatus> status() {
    return Optional.ofNullable(ApiRetries.call(resource()::get)).map(HamstringPipeline::getStatus);
  }

  private Resource<HamstringPipeline> resource() {
    return client.resources(HamstringPipeline.class).inNamespace(namespace).withName(pipeline);
  }
}
